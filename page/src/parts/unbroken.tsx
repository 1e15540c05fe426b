/** A text whose durations and percentages, such as "1 h 13 min", each stay on one line. */
export function Unbroken({ text }: { readonly text: string }) {
    const parts = text.split(/((?:[\d.,]+ (?:d|h|min|s) )*[\d.,]+ (?:%|(?:d|h|min|s)\b))/);
    return (
        <>
            {parts.map((part, index) =>
                index % 2 ? (
                    <span key={index} class="unbroken">
                        {part}
                    </span>
                ) : (
                    part
                ),
            )}
        </>
    );
}
