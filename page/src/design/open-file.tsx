/** Opens designs and scenarios: chosen with the button, or dropped anywhere on the page. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../parts/icon';
import type { Files } from '../program/messages';
import type { View } from '../view';
import './open-file.css';
import { open } from './open';
import { type Accepted, ignoreCancelled } from './plan';

async function textsOf(list: FileList): Promise<Files> {
    const texts = [...list].map(async (file) => [file.name, await file.text()] as const);
    return Object.fromEntries(await Promise.all(texts));
}

/** True while files are dragged over the page. */
function useDrop(take: (files: FileList) => void): boolean {
    const [isOver, setIsOver] = useState(false);
    useEffect(() => {
        const drag = (event: DragEvent) => {
            const hasFiles = event.dataTransfer?.types.includes('Files') ?? false;
            if (hasFiles) {
                event.preventDefault();
                setIsOver(event.type === 'dragover');
            }
            if (hasFiles && event.type === 'drop' && event.dataTransfer) {
                take(event.dataTransfer.files);
            }
        };
        const leave = (event: DragEvent) => {
            if (!event.relatedTarget) {
                setIsOver(false);
            }
        };
        addEventListener('dragover', drag);
        addEventListener('drop', drag);
        addEventListener('dragleave', leave);
        return () => {
            removeEventListener('dragover', drag);
            removeEventListener('drop', drag);
            removeEventListener('dragleave', leave);
        };
    }, [take]);
    return isOver;
}

export function OpenFile({ program, scenario, change }: View) {
    const input = useRef<HTMLInputElement>(null);
    const button = useRef<HTMLButtonElement>(null);
    const [error, setError] = useState<string>();
    const [accepted, setAccepted] = useState<Accepted>();
    const take = async (list: FileList) => {
        const answer = await open(program, scenario, await textsOf(list));
        if ('scenario' in answer) {
            setError(undefined);
            setAccepted(answer);
            change(answer.scenario);
            location.hash = answer.scenario.actions === scenario.actions ? '#design' : '#failures';
        } else {
            setError(answer.error);
        }
    };
    const start = (list: FileList) => {
        take(list).catch(ignoreCancelled);
    };
    const isOver = useDrop(start);
    return (
        <>
            <button
                ref={button}
                type="button"
                class="button quiet"
                aria-label="Open file"
                title="Open a design or scenario (.json)"
                onClick={() => input.current?.click()}
            >
                <Icon name="open" />
                <span class="word">Open file</span>
            </button>
            <input
                ref={input}
                type="file"
                accept=".json"
                multiple
                hidden
                onChange={({ currentTarget }) => {
                    if (currentTarget.files?.length) {
                        start(currentTarget.files);
                        currentTarget.value = '';
                    }
                }}
            />
            {isOver && <p class="drop">Drop a design or scenario to open it</p>}
            {accepted?.note && accepted.scenario === scenario && (
                <p class="opened" role="status">
                    {accepted.note}
                </p>
            )}
            {error && (
                <div class="refused" role="alert">
                    <div>
                        <h2>The file was not opened</h2>
                        <pre>{error}</pre>
                    </div>
                    <button
                        type="button"
                        class="button"
                        onClick={() => {
                            setError(undefined);
                            button.current?.focus();
                        }}
                    >
                        Close
                    </button>
                </div>
            )}
        </>
    );
}
