/** Asks before a template or an example takes the place of the user's design. */
import { render } from 'preact';
import { Dialog } from '../share/dialog';
import { isExample } from '../state/library';
import { type Design, nameOf } from '../state/scenario';

/** `other` is such as "the template Two rooms". Nobody is asked about an unchanged example. */
export function mayReplace(design: Design, other: string, reason = ''): Promise<boolean> {
    if (isExample(design)) {
        return Promise.resolve(true);
    }
    const place = document.body.appendChild(document.createElement('div'));
    return new Promise((resolve) => {
        let isAgreed = false;
        const end = () => {
            render(null, place);
            place.remove();
            resolve(isAgreed);
        };
        render(
            <Dialog title="Replace your design?" close="Keep my design" onClose={end}>
                <p>
                    {reason} This replaces “{nameOf(design)}” by {other}. Undo brings your design
                    back.
                </p>
                <button
                    type="button"
                    class="button"
                    onClick={({ currentTarget }) => {
                        isAgreed = true;
                        currentTarget.closest('dialog')?.close();
                    }}
                >
                    Replace
                </button>
            </Dialog>,
            place,
        );
    });
}
