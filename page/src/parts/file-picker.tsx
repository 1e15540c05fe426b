import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';

interface Props {
    readonly isFolder?: boolean;
    /** The endings of the one file to choose. Without it, any files are chosen. */
    readonly accept?: string;
    /** The list is emptied afterwards, so that the same files can be chosen again. */
    readonly onChoose: (list: FileList) => void;
    /** The button, which calls `choose`. */
    readonly children: (choose: () => void) => ComponentChildren;
}

/** The browser's dialog for files or a folder, behind a button of the page. */
export function FilePicker({ isFolder = false, accept, onChoose, children }: Props) {
    const input = useRef<HTMLInputElement>(null);
    const choose = () => {
        if (input.current) {
            input.current.webkitdirectory = isFolder;
            input.current.click();
        }
    };
    return (
        <>
            {children(choose)}
            <input
                ref={input}
                type="file"
                accept={accept}
                multiple={accept === undefined}
                hidden
                onChange={({ currentTarget }) => {
                    if (currentTarget.files?.length) {
                        onChoose(currentTarget.files);
                        currentTarget.value = '';
                    }
                }}
            />
        </>
    );
}
