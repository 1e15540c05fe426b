/** All ways to protect the Management Server side by side, built around the current design. */
import { useMemo, useState } from 'preact/hooks';
import { Blocks } from '../parts/blocks';
import { ErrorNote } from '../parts/error-note';
import { Unbroken } from '../parts/unbroken';
import { OpenDesign } from '../parts/open-design';
import { resultOf } from '../share/document';
import { DocumentDialog } from '../share/document-dialog';
import { DESIGN_FILE, fileOf, nameOf } from '../state/scenario';
import type { View } from '../view';
import { Progress } from './progress';
import type { ArchitecturesScreen } from './screen';
import { useEstimate } from './use-estimate';
import { STEPS, YEARS } from './years';

const ARGS = ['compare', DESIGN_FILE, '--architectures'];

/** It takes several campaigns, so it runs only on request, and ends with a change of the design. */
export function Architectures(view: View) {
    const { design } = view.scenario;
    const [compared, setCompared] = useState<typeof design>();
    return design.XProtect ? (
        <section class="comparison architectures" aria-label="Architectures">
            {compared === design ? (
                <Result {...view} />
            ) : (
                <>
                    <h2>Which architecture?</h2>
                    <p>
                        One server, a virtual server, Management Server Failover or a cluster: each
                        with your recording servers, rooms, targets and prices.
                    </p>
                    <button type="button" class="button" onClick={setCompared.bind(null, design)}>
                        Compare architectures
                    </button>
                </>
            )}
        </section>
    ) : null;
}

function Result(view: View) {
    const { program, scenario } = view;
    const { design } = scenario;
    const files = useMemo(() => ({ [DESIGN_FILE]: fileOf(design) }), [design]);
    const estimate = useEstimate<ArchitecturesScreen>(program, 'architectures', ARGS, files, STEPS);
    const [isSaving, setIsSaving] = useState(false);
    const { screen, error, isRunning } = estimate;
    if (error !== undefined) {
        return <ErrorNote title="The architectures can't be compared." text={error} />;
    }
    const result = screen?.architectures;
    const offer = {
        ...{ label: 'Architectures', subject: nameOf(design), hasConclusion: true },
        ...resultOf(program, { args: [...ARGS, '--years', String(YEARS)], files }),
    };
    return (
        <div aria-busy={isRunning}>
            <div aria-live="polite">
                <h2>{result?.headline ?? 'Simulating each architecture …'}</h2>
                <p>
                    <Unbroken text={result?.sentence ?? ''} />
                </p>
            </div>
            <Progress estimate={estimate} basis={undefined} />
            {result && (
                <>
                    <Blocks blocks={result.blocks} />
                    <div class="buttons">
                        <button type="button" class="button" onClick={setIsSaving.bind(null, true)}>
                            Save the comparison
                        </button>
                        {result.ways.map((way) => (
                            <OpenDesign key={way.id} {...view} {...way} />
                        ))}
                    </div>
                </>
            )}
            {isSaving && (
                <DocumentDialog
                    title="Comparison of architectures"
                    program={program}
                    offers={[offer]}
                    onClose={setIsSaving.bind(null, false)}
                />
            )}
        </div>
    );
}
