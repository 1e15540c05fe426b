/** The fields of the cover: who a document is for and from, the user's own words, and its looks. */
import { FilePicker } from '../parts/file-picker';
import { type Attachment, ATTACHMENTS, useCover } from './cover';

const LINES = {
    title: 'Title',
    customer: 'Customer',
    site: 'Site',
    author: 'Author',
    date: 'Date',
    number: 'Report number',
    confidentiality: 'Confidentiality',
};
const WORDS = { introduction: 'Introduction', scope: 'Scope', conclusion: 'Conclusion' };
const ENDINGS = { logo: '.png,.jpg,.jpeg,.svg', wordTemplate: '.docx,.dotx' };

interface Props {
    readonly hasConclusion: boolean;
    readonly onError: (reason: unknown) => void;
}

function Attached({ member, onError }: Pick<Props, 'onError'> & { readonly member: Attachment }) {
    const cover = useCover();
    const [label, name] = [ATTACHMENTS[member], cover.texts[member]];
    const attach = (file?: File) => {
        cover.attach(member, file).catch(onError);
    };
    return (
        <div class="attached" role="group" aria-label={label}>
            <span>
                {label}
                {name && `: ${name}${cover.file(member) ? '' : ' (choose it again)'}`}
            </span>
            <FilePicker
                accept={ENDINGS[member]}
                onChoose={(list) => {
                    attach(list[0]);
                }}
            >
                {(choose) => (
                    <button type="button" class="button" onClick={choose}>
                        Choose file
                    </button>
                )}
            </FilePicker>
            {name && (
                <button
                    type="button"
                    class="button quiet"
                    onClick={() => {
                        attach();
                    }}
                >
                    Remove
                </button>
            )}
        </div>
    );
}

export function CoverFields({ hasConclusion, onError }: Props) {
    const cover = useCover();
    const typing = (member: string, otherwise = '') => ({
        value: cover.texts[member] ?? otherwise,
        onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) => {
            cover.change({ [member]: value });
        },
    });
    const words = Object.entries(WORDS).filter(([one]) => hasConclusion || one !== 'conclusion');
    return (
        <>
            <fieldset class="report-cover">
                <legend>Cover (optional, the same for all documents)</legend>
                {Object.entries(LINES).map(([member, label]) => (
                    <label key={member}>
                        {label}
                        <input type="text" {...typing(member)} />
                    </label>
                ))}
                <label>
                    Paper
                    <select {...typing('paper', 'a4')}>
                        <option value="a4">A4</option>
                        <option value="letter">Letter</option>
                    </select>
                </label>
                <Attached member="logo" onError={onError} />
                <Attached member="wordTemplate" onError={onError} />
            </fieldset>
            <fieldset class="report-cover">
                <legend>Your own words (optional, the same for all documents)</legend>
                {words.map(([member, label]) => (
                    <label key={member} class="wide">
                        {label}
                        <textarea rows={3} {...typing(member)} />
                    </label>
                ))}
            </fieldset>
        </>
    );
}
