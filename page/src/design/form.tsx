/** The essentials of a design. Each field changes only what it names. */
import { useRef } from 'preact/hooks';
import { NumberField, TextField } from '../parts/field';
import type { Cluster } from '../program/cluster';
import type { Design } from '../state/scenario';
import type { View } from '../view';
import { mainPlacesOf, MOST_MAIN_PLACES, serversOf } from './domains';
import { isLab } from './edits/lab';
import { nodesFor } from './edits/nodes';
import { Choice, type Choices, List, Problem, Row } from './fields';
import { Locations } from './locations';
import { namedIn, Names } from './names';
import { hasDisks, type Options, PAIR } from './options';
import { type Field, hostQuestions, nodeQuestions, placeQuestions } from './questions';
import { RecorderTable } from './recorders/table';
import { endedBy, recordingQuestions } from './recording';
import { Targets } from './targets';
import { Templates } from './templates';
import { type OptionsState, useOptions } from './use-options';

const MOST_NODES = 64;
const VERSIONS = ['2025', '2022', '2019', '2016', '2012 R2', '2012', '2008 R2'];
const SQL_VERSIONS = ['2025', '2022', '2019', '2017', '2016', '2014', '2012'];
const EDITIONS = ['Enterprise', 'Standard', 'Express', ''];
const PRODUCTS = ['Corporate', 'Expert', 'Professional+', 'Express+'];
/** More are chosen from a list. */
const MOST_CHOICES = 4;

const CLUSTER: readonly Field[] = [
    ['places', 'Places', { none: 'One', Rack: '2 racks', Room: '2 rooms', Site: '2 sites' }],
    [
        'witness',
        'Witness',
        { disk: 'Disk', 'file-share': 'File share', cloud: 'Cloud', none: 'None' },
    ],
    ['heartbeat', 'Heartbeat network', { separate: 'Separate', shared: 'Shared with clients' }],
    ['storage', 'Storage paths', { direct: 'Direct', iscsi: '1 iSCSI', mpio: '2 iSCSI (MPIO)' }],
    ['controllers', 'Storage controllers', { 0: 'Not described', 1: '1', 2: '2' }],
    [
        'sql',
        'SQL Server',
        {
            cluster: 'In the cluster',
            'availability-group': 'Availability group',
            outside: 'Outside',
        },
    ],
];
const OF_PAIR: readonly Field[] = [
    ['places', 'Places', { none: 'One', Rack: '2 racks', Room: '2 rooms' }],
    ['heartbeat', 'Heartbeat network', { separate: 'Direct cable', shared: 'Shared with clients' }],
    ...CLUSTER.filter(([option]) => option === 'storage' || option === 'controllers'),
    ['sql', 'SQL Server', { pair: 'Mirrored on the pair', outside: 'Outside' }],
];
const INFRASTRUCTURE: readonly Field[] = [
    ['hosts', 'Virtualisation hosts'],
    ['hypervisor-ha', 'Hypervisor HA', { none: 'Off', vsphere: 'vSphere', 'hyper-v': 'Hyper-V' }],
    ['mirror', 'Storage arrays', { false: 'One', true: 'Two, mirrored' }],
    ['switches', 'Switches of each network', { 0: 'Not described', 1: '1', 2: '2, teamed' }],
    ['mobile', 'Mobile server', { false: 'None', true: 'One' }],
    ['camera-network', 'Camera network', { false: 'Not described', true: 'Separate' }],
    [
        'monitoring',
        'Monitoring of hung services',
        { none: 'Off', alert: 'Alert', restart: 'Restart' },
    ],
];

function hasXProtect({ template }: Options): boolean {
    return template === 'xprotect' || template === 'guide' || template === PAIR;
}

/** The fields that mean something, given the other options. */
function useful(fields: readonly Field[], options: Options, isCluster: boolean): readonly Field[] {
    const isXProtect = hasXProtect(options);
    const hasFailover = isCluster || options.template === PAIR;
    const isUseful: Options = {
        witness: isCluster,
        heartbeat: hasFailover,
        storage: hasDisks(options),
        controllers: hasDisks(options),
        mirror: hasDisks(options),
        sql: isXProtect && hasFailover,
        mobile: isXProtect,
        'camera-network': isXProtect,
        'hypervisor-ha': Number(options.hosts) > 1,
    };
    return fields.filter(([option]) => isUseful[option] ?? true);
}

function Entry({ field, options, error, set }: OptionsState & { readonly field: Field }) {
    const [option, label, choices, help] = field;
    const text = error?.option === option ? error.text : undefined;
    const value = String(options[option]);
    const onChange = (next: string) => {
        const isFlag = typeof options[option] === 'boolean';
        const endsHa = option === 'hosts' && Number(next) < 2;
        set({
            ...(endsHa && { 'hypervisor-ha': 'none' }),
            ...endedBy(option, Number(next)),
            [option]: isFlag ? next === 'true' : next,
        });
    };
    if (option === 'edge-storage') {
        return (
            <Row label={label} help={help} error={text}>
                {(attributes) => (
                    <TextField
                        {...attributes}
                        placeholder="none"
                        value={value === 'none' ? '' : value}
                        onChange={(input) => {
                            onChange(input.value.trim() || 'none');
                        }}
                    />
                )}
            </Row>
        );
    }
    if (choices && Object.keys(choices).length > MOST_CHOICES) {
        return <List {...{ label, choices, help, value, onChange }} error={text} />;
    }
    return choices ? (
        <Choice {...{ label, choices, help, onChange }} value={value} error={text} />
    ) : (
        <Row label={label} help={help} error={text}>
            {(attributes) => (
                <NumberField
                    {...attributes}
                    min={0}
                    value={value}
                    onChange={(input) => {
                        onChange(input.value);
                    }}
                />
            )}
        </Row>
    );
}

function Title({ design, options, error, set }: OptionsState & { readonly design: Design }) {
    const help = isLab(design)
        ? "The lab of Milestone's guide. A change removes its addresses, products and MOB1."
        : 'Documents and files carry this name. Enter that of the customer or the site.';
    const text = error?.option === 'title' ? error.text : undefined;
    return (
        <div class="title">
            <Row label="Name of the design" help={help} error={text}>
                {(attributes) => (
                    <TextField
                        {...attributes}
                        value={String(options.title)}
                        onChange={({ value }) => {
                            set({ title: value.trim() });
                        }}
                    />
                )}
            </Row>
        </div>
    );
}

interface NodesProps {
    readonly design: Design;
    /** Their names, with commas between them. */
    readonly nodes: string;
    readonly error: string | undefined;
    readonly set: (changed: Options) => void;
}

function Nodes({ design, nodes, error, set }: NodesProps) {
    const names = nodes.split(',');
    const known = useRef(names); // also the names that a smaller number has dropped
    if (names.some((name) => name && !known.current.includes(name))) {
        known.current = names;
    }
    return (
        <>
            <Row label="Nodes">
                {(attributes) => (
                    <NumberField
                        {...attributes}
                        min={2}
                        max={MOST_NODES}
                        value={names.length}
                        onChange={({ valueAsNumber }) => {
                            const count = Math.min(valueAsNumber || 0, MOST_NODES + 1);
                            set({ nodes: nodesFor(design, count, known.current) });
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

/** Documents name only those that are stated. The review says if they don't fit together. */
function Products({ design, options, error, set }: OptionsState & { readonly design: Design }) {
    const list = (option: string, label: string, values: readonly string[]) => {
        const isAssumed = option === 'windows' && options['windows-stated'] === 'false';
        const value = isAssumed ? '' : String(options[option]);
        const all = [...new Set([...values, value])].map((one) => [one, one || 'Not stated']);
        return (
            <List
                {...{ label, value }}
                choices={Object.fromEntries(all) as Choices}
                error={error?.option === option ? error.text : undefined}
                onChange={(next) => {
                    set({ ...(isAssumed && { 'windows-stated': 'true' }), [option]: next });
                }}
            />
        );
    };
    const products = PRODUCTS.map((one) => `XProtect ${one}`);
    return (
        <>
            {list('windows', 'Windows Server', VERSIONS)}
            {design.SqlServer && list('sql-release', 'SQL Server version', [...SQL_VERSIONS, ''])}
            {design.SqlServer && list('sql-edition', 'SQL Server edition', EDITIONS)}
            {design.XProtect && list('product', 'XProtect product', [...products, ''])}
        </>
    );
}

interface Props extends View {
    readonly cluster: Cluster;
    /** The recording server that the user clicked last. */
    readonly wanted: { readonly name: string } | undefined;
}

/** These show their errors themselves. */
const OWN_ERRORS = /^(title|windows|product|sql-edition|sql-release|Computers-\d+)$/;

export function Form({ cluster, wanted, ...view }: Props) {
    const state = useOptions(view);
    const { options, error, note, set } = state;
    const { design } = view.scenario;
    const isCluster = serversOf(design).length === 0;
    const essentials = options.template === PAIR ? OF_PAIR : CLUSTER;
    const first = useful(essentials, options, isCluster).flatMap((field) => [
        ...(field[0] === 'places' && mainPlacesOf(design).length > MOST_MAIN_PLACES ? [] : [field]),
        ...(field[0] === 'places' ? nodeQuestions(design) : []),
        ...(field[0] === (isCluster ? 'witness' : 'places') ? placeQuestions(design) : []),
    ]);
    const recording = hasXProtect(options) ? recordingQuestions(design, options) : [];
    const second = useful(INFRASTRUCTURE, options, isCluster).flatMap((field) => [
        field,
        ...(field[0] === 'hosts' ? hostQuestions(design) : []),
    ]);
    const own = [...first, ...recording, ...second, ...namedIn(design)].map(([option]) => option);
    const fields = [...(isCluster ? ['nodes'] : []), ...own];
    const isShown = !error || fields.includes(error.option) || OWN_ERRORS.test(error.option);
    const entry = (field: Field) => <Entry key={field[0]} {...state} field={field} />;
    const errorAt = (option: string) => (error?.option === option ? error.text : undefined);
    return (
        <form
            class="form"
            onSubmit={(event) => {
                event.preventDefault();
            }}
        >
            <Title {...state} design={design} />
            {note && (
                <p class="note" role="status">
                    {note}
                </p>
            )}
            {!isShown && <Problem text={error.text} />}
            {hasXProtect(options) && <RecorderTable {...view} options={state} wanted={wanted} />}
            {recording.map(entry)}
            <h2>{hasXProtect(options) ? 'Management Server and SQL Server' : 'Cluster'}</h2>
            <Templates {...view} {...state} />
            {isCluster && (
                <Nodes
                    {...{ design, set }}
                    nodes={String(options.nodes)}
                    error={errorAt('nodes')}
                />
            )}
            {first.map(entry)}
            <Products {...state} design={design} />
            <h2>Infrastructure</h2>
            {second.map(entry)}
            <Names {...state} design={design} />
            <Locations {...view} />
            <Targets {...view} cluster={cluster} />
        </form>
    );
}
