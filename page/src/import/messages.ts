/** The program's advice is for a command line; the page has buttons and fields for the same. */
const COLLECTOR = 'Save collect.ps1 on the tab Import';
const ADVICE: readonly (readonly [RegExp, string])[] = [
    [/^clustersim: /gm, ''],
    [/Run "clustersim import --collector > collect\.ps1"/g, COLLECTOR],
    [
        /Run the script that "clustersim import --collector" prints(?: again)?/g,
        `${COLLECTOR}, run it on a cluster node`,
    ],
    [/the script that "clustersim import --collector" prints/g, 'collect.ps1 of the tab Import'],
    [/, for example with "[^"]*",/g, ','],
    [/Use it with "clustersim .*/g, 'Open it alone, with Open file.'],
    [/Run "clustersim judge .*/g, 'The page does not open traces.'],
];

export function inPageWords(message: string): string {
    return ADVICE.reduce((text, [pattern, words]) => text.replaceAll(pattern, words), message);
}
