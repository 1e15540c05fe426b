/** Gives the design the servers of a table, through the reader of `import`. */
import type { Command } from '../../program/messages';
import type { Program } from '../../program/program';
import { type Design, DESIGN_FILE, fileOf, type Scenario } from '../../state/scenario';
import { asOwn } from '../edits/lab';
import { adopt, type Answer } from '../plan';
import { guessedTitles } from './rows';

/** With an error: whether the program took it for a table of recording servers. */
export type TableAnswer = Answer & { readonly isTable?: boolean };

export const TABLE_FILES = '.csv,.tsv,.txt,.xlsx,.xlsm';
const MOST_BYTES = 256 << 20;
const ADD_TITLES = 'To read more, paste the rows with their titles, such as Room.';
const TABLE = 'table';
const RESULT = 'result.json';
const ARGS = ['import', TABLE, '--design', DESIGN_FILE, '--out', RESULT, '--json'];
/** How the errors of the table's reader begin. */
const OF_TABLE = /^clustersim: table: (?=row |sheet |found more|recording servers|the design)/;

/** The note has the program's sentences, of which the first says what was read. */
export async function applyTable(
    program: Program,
    scenario: Scenario,
    table: Command['files'][string],
): Promise<TableAnswer> {
    const own = asOwn(scenario);
    const input = { [TABLE]: table, [DESIGN_FILE]: fileOf(own.design) };
    const { out, err, files } = await program.run(ARGS, input, { kind: 'table' });
    const { notes } = JSON.parse(out || '{}') as { notes?: readonly string[] };
    const design = files[RESULT];
    if (!notes || design === undefined) {
        return { error: err.replace(OF_TABLE, '').trim(), isTable: OF_TABLE.test(err) };
    }
    const answer = await adopt(program, own, JSON.parse(design) as Design);
    if ('error' in answer) {
        return { ...answer, isTable: true };
    }
    const note = [...notes, answer.note ?? ''].join('\n').replace('Read table', 'Read the table');
    return { ...answer, note: note.trim() };
}

export function mayBeTable({ name }: File): boolean {
    return TABLE_FILES.split(',').some((ending) => name.toLowerCase().endsWith(ending));
}

export async function applyFile(
    program: Program,
    scenario: Scenario,
    file: File,
): Promise<TableAnswer> {
    return file.size > MOST_BYTES
        ? { error: 'The file has more than 256 MB.' }
        : applyTable(program, scenario, new Uint8Array(await file.arrayBuffer()));
}

export async function applyPasted(program: Program, scenario: Scenario, text: string) {
    const answer = await applyTable(program, scenario, text);
    // Rows without titles that have another separator would be taken for names.
    const hasCells = text.includes('\t') || !/[,;|]/.test(text);
    if ('scenario' in answer || answer.isTable || !hasCells) {
        return answer;
    }
    const guessed = await applyTable(program, scenario, `${guessedTitles(text)}\n${text}`);
    const note = 'scenario' in guessed && guessed.note?.replace(/^Ignored .*/m, `$& ${ADD_TITLES}`);
    return note ? { ...guessed, note } : guessed;
}
