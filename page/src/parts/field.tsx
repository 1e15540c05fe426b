/** Fields that apply with Enter, or when the user leaves them. New results don't change them. */
import type { ComponentProps } from 'preact';
import { useState } from 'preact/hooks';

type Attributes = Omit<ComponentProps<'input'>, 'type' | 'role' | 'onInput' | 'onChange'>;

interface Props extends Attributes {
    readonly onChange: (field: HTMLInputElement) => void;
}

function useTyping({ value, onChange, ...attributes }: Props) {
    const [typed, setTyped] = useState<string>();
    return {
        ...attributes,
        value: typed ?? value,
        onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
            setTyped(currentTarget.value);
        },
        onChange: ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
            setTyped(undefined);
            onChange(currentTarget);
        },
    };
}

export function NumberField(props: Props) {
    return <input {...useTyping(props)} type="number" />;
}

export function TextField(props: Props) {
    return <input {...useTyping(props)} type="text" spellcheck={false} />;
}
