import type { CampaignScreen } from './screen';

interface Props {
    readonly screen: Pick<CampaignScreen, 'causes' | 'measureFirst'>;
    /** The service, unless the page has named it. */
    readonly of?: string | null;
}

/** What the downtime comes from, and which value is worth measuring. */
export function Causes({ screen, of }: Props) {
    const { causes = [], measureFirst } = screen;
    const heading = `Downtime by cause${of ? `: ${of}` : ''}`;
    return (
        <section class="causes" aria-label={heading}>
            {causes.length > 0 && (
                <>
                    <h2>{heading}</h2>
                    <dl>
                        {causes.map(({ title, onceIn, downtime, part }) => (
                            <div key={title}>
                                <dt>
                                    {title}
                                    {onceIn && <small>Once in {onceIn}</small>}
                                </dt>
                                <dd>
                                    <i style={{ width: `${part * 100}%` }} />
                                    {downtime}
                                </dd>
                            </div>
                        ))}
                    </dl>
                </>
            )}
            {measureFirst && (
                <p class="first">
                    <b>Measure first: {measureFirst.number}.</b> {measureFirst.text}{' '}
                    {measureFirst.remedy}
                </p>
            )}
        </section>
    );
}
