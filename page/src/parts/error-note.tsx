interface Props {
    /** What didn't work, and what the page shows instead. */
    readonly title: string;
    /** In the program's words. */
    readonly text: string;
}

/** An error above the last good view. */
export function ErrorNote({ title, text }: Props) {
    return (
        <div class="error-note" role="alert">
            <b>{title}</b>
            <pre>{text}</pre>
        </div>
    );
}
