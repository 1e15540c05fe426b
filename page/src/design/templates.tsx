/** The templates of the form. One replaces a design of the user's only after a question. */
import { useState } from 'preact/hooks';
import { mayReplace } from '../parts/replace';
import type { View } from '../view';
import { split } from './details';
import { Choice } from './fields';
import { GUIDE, templateNameOf, TEMPLATES } from './options';
import { ignoreCancelled, isTemplate } from './plan';
import type { OptionsState } from './use-options';

const CHOICES = Object.fromEntries(Object.keys(TEMPLATES).map((name) => [name, name]));
const KEPT = 'A template keeps only the name, the targets and the prices.';

export function Templates({ program, scenario, options, setTemplate }: View & OptionsState) {
    const { design } = scenario;
    // The browser has checked the radio button. Each new state renders it as it should be.
    const [wanted, setWanted] = useState<string>();
    const choose = async (name: string) => {
        setWanted(name);
        const isPlain = await isTemplate(program, design).finally(setWanted.bind(null, undefined));
        if (isPlain || (await mayReplace(design, `the template ${name}`, KEPT))) {
            setTemplate({ ...GUIDE, ...TEMPLATES[name], windows: options.windows ?? '' });
        }
    };
    return (
        <Choice
            label="Template"
            class="templates"
            choices={CHOICES}
            value={wanted ?? templateNameOf(split(options)[0])}
            onChange={(name) => void choose(name).catch(ignoreCancelled)}
        />
    );
}
