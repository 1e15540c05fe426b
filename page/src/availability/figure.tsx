import type { CampaignScreen, Share } from './screen';

type Service = NonNullable<CampaignScreen['service']>;

/** How much of the scale is left free at each end, for the texts. */
const MARGIN = 0.35;

/** The availability in large type, and its range against the target. */
export function Figure({ service }: { readonly service: Service }) {
    const { name, value, low, high, target, tone } = service;
    const all = [value, low, high, ...(target ? [target] : [])].map(({ share }) => share);
    const least = Math.min(...all);
    const span = Math.max(...all) - least || 1 - least || 1;
    const place = ({ share }: Share) =>
        `${(100 * (MARGIN + (share - least) / span)) / (1 + 2 * MARGIN)}%`;
    const [digits = '', unit = ''] = value.text.split(' ');
    return (
        <section class="figure" aria-label={`Availability: ${name}`}>
            <h2>Availability: {name}</h2>
            <p class={`large ${tone}`}>
                {digits}
                <span>{unit && ` ${unit}`}</span>
            </p>
            <div class="gauge">
                <i
                    class="range"
                    style={{ left: place(low), right: `calc(100% - ${place(high)})` }}
                />
                <i class="value" style={{ left: place(value) }} />
                {target && (
                    <span class="target" style={{ left: place(target) }}>
                        Target {target.text}
                    </span>
                )}
                <span class="low" style={{ right: `calc(100% - ${place(low)})` }}>
                    {low.text}
                </span>
                <span class="high" style={{ left: place(high) }}>
                    {high.text}
                </span>
            </div>
            <p class="explained">The bar is the likely range, given the uncertain inputs.</p>
        </section>
    );
}
