import { useRef } from 'preact/hooks';

/** The value; while it is undefined, the last one that wasn't. */
export function useLast<Value>(value: Value | undefined): Value | undefined {
    const last = useRef(value);
    last.current = value ?? last.current;
    return last.current;
}
