import { useEffect, useState } from 'preact/hooks';

/** The address ends with "#" and the tab, so "Back" returns to the tab before. */
export function useTab<Name extends string>(names: readonly Name[], first: Name): Name {
    const find = () => names.find((name) => `#${slug(name)}` === location.hash) ?? first;
    const [tab, setTab] = useState(find);
    useEffect(() => {
        const follow = () => {
            setTab(find);
            scrollTo(0, 0);
        };
        addEventListener('hashchange', follow);
        return () => {
            removeEventListener('hashchange', follow);
        };
    }, []);
    return tab;
}

export function slug(name: string): string {
    return name.toLowerCase().replaceAll(' ', '-');
}

export function Tabs({ names, now }: { readonly names: readonly string[]; readonly now: string }) {
    return (
        <nav class="tabs" aria-label="Views">
            {names.map((name) => (
                <a
                    key={name}
                    href={`#${slug(name)}`}
                    aria-current={name === now ? 'page' : undefined}
                >
                    {name}
                </a>
            ))}
        </nav>
    );
}
