import { replicationOf } from '../state/replication';
import type { Scenario } from '../state/scenario';

export function ReplicationNotice({ scenario }: { readonly scenario: Scenario }) {
    const replication = replicationOf(scenario);
    return replication ? (
        <p class="notice">
            Durations vary between runs. This is the run in which Weak points found a missed target
            (--replication {replication}).
        </p>
    ) : null;
}
