import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
    readonly title: string;
    /** The words on the button that closes it. */
    readonly close?: string;
    readonly isWide?: boolean;
    readonly onClose: () => void;
    readonly children: ComponentChildren;
}

/** Escape and a click beside it close it, and the focus returns. */
export function Dialog({ title, close = 'Close', isWide = false, onClose, children }: Props) {
    const dialog = useRef<HTMLDialogElement>(null);
    useLayoutEffect(() => {
        dialog.current?.showModal();
    }, []);
    return (
        <dialog
            ref={dialog}
            class={isWide ? 'wide' : undefined}
            aria-label={title}
            onClose={onClose}
            onClick={({ target, currentTarget }) => {
                if (target === currentTarget) {
                    currentTarget.close();
                }
            }}
        >
            <div>
                <h2>{title}</h2>
                {children}
                <button type="button" class="button" onClick={() => dialog.current?.close()}>
                    {close}
                </button>
            </div>
        </dialog>
    );
}
