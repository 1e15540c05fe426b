import { useState } from 'preact/hooks';
import { wishesOf } from '../design/edits/lab';
import { adopt, ignoreCancelled } from '../design/plan';
import type { Design } from '../state/scenario';
import type { View } from '../view';
import { ErrorNote } from './error-note';
import { mayReplace } from './replace';

interface Props extends View {
    readonly title: string;
    readonly design: Design;
}

const KEPT = 'Events that do not fit the other design are removed.';

/** A button that puts a design of the program's in the place of the user's, under its name. */
export function OpenDesign({ program, scenario, change, title, design }: Props) {
    const [error, setError] = useState<string>();
    const open = async () => {
        if (!(await mayReplace(scenario.design, `“${title}”`, KEPT))) {
            return;
        }
        const { Title = title } = wishesOf(scenario.design);
        const answer = await adopt(program, scenario, { ...design, Title });
        if ('error' in answer) {
            setError(answer.error);
        } else {
            change(answer.scenario);
            location.hash = '#design';
        }
    };
    return (
        <>
            <button
                type="button"
                class="button"
                onClick={() => void open().catch(ignoreCancelled)}
            >
                Use this design: {title}
            </button>
            {error && <ErrorNote title="That design can't be opened." text={error} />}
        </>
    );
}
