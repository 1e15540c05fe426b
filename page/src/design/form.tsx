/** The essentials of a design. Each field changes only what it names. */
import { NumberField, TextField } from '../parts/field';
import type { Cluster } from '../program/cluster';
import type { View } from '../view';
import { type Choices, Choice, Problem, Row } from './fields';
import { GUIDE, hasDisks, isSame, type Options, TEMPLATES, withNodes } from './options';
import { Targets } from './targets';
import { useOptions } from './use-options';

const MOST_NODES = 64;
const VERSIONS = ['2022', '2019', '2016', '2012 R2', '2012', '2008 R2'];
const CHOICES: readonly (readonly [option: string, label: string, choices: Choices])[] = [
    [
        'witness',
        'Witness',
        { disk: 'Disk', 'file-share': 'File share', cloud: 'Cloud', none: 'None' },
    ],
    ['heartbeat', 'Heartbeat network', { separate: 'Separate', shared: 'Shared with clients' }],
    ['storage', 'Storage paths', { direct: 'Direct', iscsi: '1 iSCSI', mpio: '2 iSCSI (MPIO)' }],
    ['controllers', 'Storage controllers', { 0: 'Not described', 1: '1', 2: '2' }],
    ['sql', 'SQL Server', { cluster: 'In the cluster', outside: 'Outside' }],
];
const COUNTS = [
    ['recording-servers', 'Recording servers'],
    ['failover-recording-servers', 'Failover recording servers'],
] as const;

function templateOf(options: Options): string | undefined {
    return Object.keys(TEMPLATES).find((name) =>
        isSame(options, { ...GUIDE, ...TEMPLATES[name], windows: options.windows ?? '' }),
    );
}

interface NodesProps {
    /** Their names, with commas between them. */
    readonly nodes: string;
    readonly error: string | undefined;
    readonly set: (changed: Options) => void;
}

function Nodes({ nodes, error, set }: NodesProps) {
    return (
        <>
            <Row label="Nodes">
                {(attributes) => (
                    <NumberField
                        {...attributes}
                        min={2}
                        max={MOST_NODES}
                        value={nodes.split(',').length}
                        onChange={({ valueAsNumber }) => {
                            const count = Math.min(valueAsNumber || 0, MOST_NODES + 1);
                            set({ nodes: withNodes(nodes, count) });
                        }}
                    />
                )}
            </Row>
            <Row label="Node names" error={error}>
                {(attributes) => (
                    <TextField
                        {...attributes}
                        class="names"
                        value={nodes.replaceAll(',', ', ')}
                        onChange={({ value }) => {
                            set({ nodes: value.split(/[\s,]+/).filter(Boolean).join(',') });
                        }}
                    />
                )}
            </Row>
        </>
    );
}

interface Props extends View {
    readonly cluster: Cluster;
}

export function Form({ cluster, ...view }: Props) {
    const { options, error, note, set, setTemplate } = useOptions(view);
    const isXProtect = options.template === 'xprotect' || options.template === 'guide';
    const isUseful: Options = {
        storage: hasDisks(options),
        controllers: hasDisks(options),
        sql: isXProtect,
    };
    const shown = CHOICES.filter(([option]) => isUseful[option] ?? true);
    const places = ['nodes', 'windows', ...shown.map(([option]) => option)];
    const fields = [...places, ...(isXProtect ? COUNTS.map(([option]) => option) : [])];
    const errorAt = (option: string) => (error?.option === option ? error.text : undefined);
    return (
        <form
            class="form"
            onSubmit={(event) => {
                event.preventDefault();
            }}
        >
            <Choice
                label="Template"
                class="templates"
                choices={Object.fromEntries(Object.keys(TEMPLATES).map((name) => [name, name]))}
                value={templateOf(options)}
                onChange={(name) => {
                    setTemplate({ ...GUIDE, ...TEMPLATES[name], windows: options.windows ?? '' });
                }}
            />
            {note && (
                <p class="note" role="status">
                    {note}
                </p>
            )}
            {error && !fields.includes(error.option) && <Problem text={error.text} />}
            <Nodes nodes={String(options.nodes)} error={errorAt('nodes')} set={set} />
            {shown.map(([option, label, choices]) => (
                <Choice
                    key={option}
                    {...{ label, choices }}
                    value={String(options[option])}
                    error={errorAt(option)}
                    onChange={(value) => {
                        set({ [option]: value });
                    }}
                />
            ))}
            {isXProtect &&
                COUNTS.map(([option, label]) => (
                    <Row key={option} label={label} error={errorAt(option)}>
                        {(attributes) => (
                            <NumberField
                                {...attributes}
                                min={0}
                                value={String(options[option])}
                                onChange={({ value }) => {
                                    set({ [option]: value });
                                }}
                            />
                        )}
                    </Row>
                ))}
            <Row label="Windows Server" error={errorAt('windows')}>
                {(attributes) => (
                    <select
                        {...attributes}
                        value={String(options.windows)}
                        onChange={({ currentTarget: { value } }) => {
                            set({ windows: value });
                        }}
                    >
                        {VERSIONS.map((version) => (
                            <option key={version}>{version}</option>
                        ))}
                    </select>
                )}
            </Row>
            <Targets {...view} cluster={cluster} />
        </form>
    );
}
