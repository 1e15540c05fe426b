import { withoutEvents, YEARS } from '../availability/years';
import { slug } from '../parts/tabs';
import type { Command } from '../program/messages';
import { replicationArgs } from '../state/replication';
import { fileOf, nameOf, type Scenario, SCENARIO_FILE } from '../state/scenario';
import type { View } from '../view';
import { useSearch } from '../weak-points/use-search';
import { type Offer, resultOf } from './document';
import { DocumentDialog } from './document-dialog';

function about(scenario: Scenario, name: string, ...options: readonly string[]): Command {
    const files = { [SCENARIO_FILE]: fileOf(scenario) };
    return { args: [name, SCENARIO_FILE, ...options], files };
}

/** Reports of the program, that of the present tab first, and the page itself on paper. */
export function ReportDialog({ program, scenario, onClose }: View & { onClose: () => void }) {
    const { design } = scenario;
    const search = useSearch(program, design);
    const offer = (label: string, command: Command, suffix = label): Offer => ({
        ...{ label, suffix, subject: nameOf(design), hasConclusion: true },
        ...resultOf(program, command),
    });
    const run = about(scenario, 'run', ...replicationArgs(scenario));
    const years = about(withoutEvents(design), 'campaign', '--years', String(YEARS));
    const searched = search.stage === 'done' ? 'Weak points' : 'Single failures';
    const availability = offer('Availability', years);
    const failures = scenario.actions.length ? offer('Failures', run, scenario.title) : undefined;
    const weak = search.result ? [offer(searched, search.command)] : [];
    const offers: [Offer, ...Offer[]] = failures
        ? [failures, availability, ...weak]
        : [availability, ...weak];
    const first =
        location.hash === '#weak-points'
            ? searched
            : offers.find(({ label }) => location.hash === `#${slug(label)}`)?.label;
    const printing = (
        <button
            type="button"
            class="button quiet"
            onClick={({ currentTarget }) => {
                currentTarget.closest('dialog')?.close();
                setTimeout(print);
            }}
        >
            Print this page
        </button>
    );
    return (
        <DocumentDialog
            title={offers.length > 1 ? 'Report' : 'Report on availability'}
            more={printing}
            {...{ program, offers, first, onClose }}
        />
    );
}
