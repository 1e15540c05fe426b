/** What `--cover` adds to a report: its title, who it is for and from, and a logo. */
import type { Command } from '../program/messages';

const FIELDS = {
    title: 'Title',
    customer: 'Customer',
    site: 'Site',
    author: 'Author',
    date: 'Date',
    confidentiality: 'Confidentiality',
};
const COVER_FILE = 'cover.json';

export interface Cover {
    readonly texts: Readonly<Record<string, string>>;
    readonly logo?: File | undefined;
}

/** The options and files that give a report this cover; none for an empty one. */
export async function commandOf({ texts, logo }: Cover): Promise<Command> {
    const given = Object.entries(texts).filter(([, text]) => text.trim());
    if (!given.length && !logo) {
        return { args: [], files: {} };
    }
    const name = `logo${/\.\w+$/.exec(logo?.name ?? '')?.[0] ?? ''}`;
    const cover = { ...Object.fromEntries(given), ...(logo && { logo: name }) };
    const picture = logo && { [name]: new Uint8Array(await logo.arrayBuffer()) };
    return {
        args: ['--cover', COVER_FILE],
        files: { [COVER_FILE]: JSON.stringify(cover), ...picture },
    };
}

interface Props {
    readonly cover: Cover;
    readonly onChange: (cover: Cover) => void;
}

export function CoverFields({ cover, onChange }: Props) {
    return (
        <fieldset class="report-cover">
            <legend>Cover (optional)</legend>
            {Object.entries(FIELDS).map(([member, label]) => (
                <label key={member}>
                    {label}
                    <input
                        type="text"
                        value={cover.texts[member] ?? ''}
                        onInput={({ currentTarget: { value } }) => {
                            onChange({ ...cover, texts: { ...cover.texts, [member]: value } });
                        }}
                    />
                </label>
            ))}
            <label class="logo">
                Logo{cover.logo && `: ${cover.logo.name}`}
                <input
                    type="file"
                    accept=".png,.jpg,.jpeg,.svg"
                    onChange={({ currentTarget: { files } }) => {
                        onChange({ ...cover, logo: files?.[0] });
                    }}
                />
            </label>
        </fieldset>
    );
}
