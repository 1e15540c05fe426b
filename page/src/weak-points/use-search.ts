import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { Program } from '../program/program';
import type { Design } from '../state/scenario';
import { type Search, searchOf } from './search';

/** The search of a design; the component follows it. This doesn't start it. */
export function useSearch(program: Program, design: Design): Search {
    const search = useMemo(() => searchOf(program, design), [program, design]);
    const [, setChanges] = useState(0);
    useLayoutEffect(() => {
        const follow = () => {
            setChanges((count) => count + 1);
        };
        search.listeners.add(follow);
        return () => {
            search.listeners.delete(follow);
        };
    }, [search]);
    return search;
}
