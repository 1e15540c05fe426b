/** The fields of the form. Each is an option of `init design`, and the program decides the rest. */
import type { Choices } from './fields';
import type { Described, Options } from './options';

export interface Question {
    /** The option, unless the field has `value` and `args` of its own. */
    readonly name: string;
    readonly label: string;
    /** Without them, the field is a number or a text. */
    readonly choices?: Choices | ((described: Described) => Choices);
    readonly isText?: boolean;
    readonly help?: string;
    /** Whether it means something, given the other options. */
    readonly isAsked?: (options: Options, described: Described) => boolean;
    readonly value?: (options: Options) => string;
    readonly args?: (value: string, options: Options) => readonly string[];
}

export const PAIR = 'failover-pair';

export const hasXProtect = ({ template = '' }: Options) => !['generic', 'sql'].includes(template);
export const isSingle = ({ name }: Options) => name === undefined;
const isPair = ({ template }: Options) => template === PAIR;
const isCluster = (options: Options) => !isSingle(options) && !isPair(options);
const hasSql = ({ sql }: Options) => sql !== 'none';
const hasStorage = ({ storage }: Options) => storage !== undefined;
const has = (name: string) => (options: Options) => Number(options[name]) > 0;
const hasRecorders = has('recording-servers');
const hasPlaces = (_: Options, { places }: Described) => places.length > 1;

const flag = (name: string, no: string, yes: string) => ({
    name,
    choices: { no, yes },
    args: (value: string) => [value === 'yes' ? `--${name}` : `--no-${name}`],
});
const listed = (values: readonly string[]) => values.map((one) => [one, one] as const);

const PLACES = ['racks', 'rooms', 'sites'];
const placeTypeOf = (options: Options) => PLACES.find((one) => options[one] !== '1') ?? 'one';

function placesOf({ places, options }: Described) {
    const third = `A third ${placeTypeOf(options).slice(0, -1)}`;
    return { A: places[0] ?? '', B: places[1] ?? '', C: places[2] ?? third };
}

/** A size or a rate with its unit. An empty field removes it. */
const amount = (name: string, label: string, help: string): Question => ({
    name,
    label,
    help,
    isText: true,
    isAsked: hasRecorders,
    args: (value) => [`--${name}=${value || 'none'}`],
});

export const RECORDING: readonly Question[] = [
    { name: 'recording-servers', label: 'Recording servers' },
    {
        name: 'hot-standbys',
        label: 'Hot standbys',
        help: 'Each protects one server, and takes over also without the Management Server.',
    },
    {
        name: 'failover-recording-servers',
        label: 'Failover recording servers',
        help: 'Cold standbys, each for one server. They need the Management Server.',
    },
    {
        name: 'standby-pool',
        label: 'Standbys in a pool',
        help: 'Cold standbys for any server without a hot standby.',
    },
    {
        ...flag('failover-groups', 'None', 'In groups'),
        label: 'Failover groups',
        help: 'The pool of each place becomes a group. Groups of your own stay as they are.',
        isAsked: has('standby-pool'),
    },
    {
        name: 'cameras',
        label: 'Cameras',
        help: 'In all, spread over the recording servers. 0: not counted.',
        isAsked: hasRecorders,
    },
    {
        ...flag('local-cameras', 'Not described', 'In the site of their server'),
        label: 'Where are the cameras?',
        isAsked: (all) => hasRecorders(all)
            && (all.sites !== '1' || all['local-cameras'] === 'yes'),
    },
    amount(
        'bit-rate',
        'Bit rate of a camera',
        'Such as 4 Mbit/s. The assessment then sizes the standbys.',
    ),
    amount(
        'recorded-share',
        'Recorded share',
        'Such as 40%. Without it, cameras record all the time.',
    ),
    amount(
        'edge-storage',
        'Edge Storage',
        "Each camera's card, such as 24h or 64 GB. Servers with their own value keep it.",
    ),
    amount('standby-storage', 'Disk of a standby', 'The usable size, such as 12 TB.'),
    amount(
        'standby-intake',
        'Intake of a standby',
        'The most that it can receive, such as 600 Mbit/s.',
    ),
    amount('merge-rate', 'Merge rate', 'How fast it hands its video back, such as 400 Mbit/s.'),
    amount(
        'bandwidth',
        'Bandwidth between the places',
        'What is free for video and database logs, such as 1 Gbit/s.',
    ),
];

const OF_PLACES: readonly Question[] = [
    {
        name: 'places',
        label: 'Places',
        choices: ({ options }) => ({
            one: 'One',
            racks: `${options.racks === '3' ? 3 : 2} racks`,
            rooms: `${options.rooms === '3' ? 3 : 2} rooms`,
            ...((isCluster(options) || options.sites !== '1') && { sites: '2 sites' }),
        }),
        isAsked: (_, { placeCount }) => placeCount <= 3,
        value: placeTypeOf,
        args: (type) => (type === 'one' ? PLACES.map((one) => `--${one}=1`) : [`--${type}=2`]),
    },
    {
        name: 'place-count',
        label: 'Places with servers',
        choices: { 2: 'Two', 3: 'Three' },
        isAsked: (all, { placeCount }) => /racks|rooms/.test(placeTypeOf(all)) && placeCount <= 3,
        value: (options) => options[placeTypeOf(options)] ?? '',
        args: (count, options) => [`--${placeTypeOf(options)}=${count}`],
    },
    {
        ...flag('recovery-site', 'Takes over by itself', 'Is for recovery'),
        label: 'The second site',
        help: 'A recovery site has an asynchronous replica of the databases, and no vote.',
        isAsked: (options) => isCluster(options) && hasSql(options) && options.sites === '2',
    },
    {
        name: 'witness',
        label: 'Witness',
        choices: { disk: 'Disk', 'file-share': 'File share', cloud: 'Cloud', none: 'None' },
        isAsked: isCluster,
    },
    {
        name: 'witness-in',
        label: 'Where are the witnesses?',
        choices: placesOf,
        help: "The file share and the mirror's witness decide which side goes on alone.",
        isAsked: (all, described) =>
            hasPlaces(all, described) && (all.witness === 'file-share' || all.mirror === 'yes'),
    },
    {
        name: 'control-room',
        label: 'Where is the control room?',
        choices: (described) => ({ none: 'Not described', ...placesOf(described), 'A,B': 'Both' }),
        isAsked: (options, described) => hasPlaces(options, described) && hasXProtect(options),
    },
    {
        name: 'routes',
        label: 'Links between the places',
        choices: { 1: 'One', 2: 'Two routes' },
        isAsked: (options, described) => hasPlaces(options, described) && options.racks === '1',
    },
];

export const CLUSTER: readonly Question[] = [
    {
        name: 'template',
        label: 'Software',
        choices: {
            xprotect: 'XProtect',
            guide: 'XProtect with all parts of the guide',
            [PAIR]: 'XProtect with Management Server Failover',
            sql: 'Only SQL Server',
            generic: 'A generic service',
        },
    },
    { name: 'name', label: 'Cluster name', isText: true, isAsked: isCluster },
    { name: 'name', label: 'Virtual name', isText: true, isAsked: isPair },
    ...OF_PLACES,
    {
        name: 'heartbeat',
        label: 'Heartbeat network',
        choices: ({ options }) => ({
            separate: isPair(options) ? 'Direct cable' : 'Separate',
            shared: 'Shared with clients',
        }),
        isAsked: (options) => !isSingle(options),
    },
    {
        name: 'storage',
        label: 'Storage paths',
        choices: { direct: 'Direct', iscsi: '1 iSCSI', mpio: '2 iSCSI (MPIO)' },
        isAsked: hasStorage,
    },
    {
        name: 'controllers',
        label: 'Storage controllers',
        choices: { 0: 'Not described', 1: '1', 2: '2' },
        isAsked: hasStorage,
    },
    {
        name: 'sql',
        label: 'SQL Server',
        choices: ({ options }) => ({
            ...(isPair(options)
                ? { pair: 'Mirrored on the pair' }
                : { cluster: 'In the cluster', 'availability-group': 'Availability group' }),
            ...(hasXProtect(options) && { outside: 'Outside' }),
        }),
        isAsked: (options) => hasSql(options) && !isSingle(options),
    },
];

/** Documents name only those that are stated, so a choice confirms one that is assumed. */
export const PRODUCTS: readonly Question[] = [
    {
        name: 'windows',
        label: 'Windows Server',
        choices: listed(['2025', '2022', '2019', '2016', '2012 R2', '2012', '2008 R2']),
    },
    {
        name: 'sql-version',
        label: 'SQL Server version',
        choices: listed(['2025', '2022', '2019', '2017', '2016', '2014', '2012']),
        isAsked: hasSql,
    },
    {
        name: 'sql-edition',
        label: 'SQL Server edition',
        choices: { enterprise: 'Enterprise', standard: 'Standard', express: 'Express' },
        isAsked: hasSql,
    },
    {
        name: 'xprotect-product',
        label: 'XProtect product',
        choices: ['Corporate', 'Expert', 'Professional+', 'Express+'].map((one) => [
            one.toLowerCase(),
            `XProtect ${one}`,
        ]),
        isAsked: hasXProtect,
    },
    {
        name: 'xprotect-version',
        label: 'XProtect version',
        isText: true,
        help: 'Such as 2025 R2.',
        isAsked: hasXProtect,
    },
];

export const INFRASTRUCTURE: readonly Question[] = [
    { name: 'hosts', label: 'Virtualisation hosts' },
    {
        name: 'hypervisor',
        label: 'Hypervisor',
        choices: { vsphere: 'vSphere', 'hyper-v': 'Hyper-V' },
        isAsked: has('hosts'),
    },
    {
        ...flag('hypervisor-ha', 'Off', 'On'),
        label: 'Hypervisor HA',
        isAsked: ({ hosts }) => Number(hosts) > 1,
    },
    {
        ...flag('virtual-recorders', 'Physical', 'Virtual, on the hosts'),
        label: 'Recording servers are',
        isAsked: (options) => has('hosts')(options) && hasRecorders(options),
    },
    { ...flag('mirror', 'One', 'Two, mirrored'), label: 'Storage arrays', isAsked: hasStorage },
    {
        name: 'switches',
        label: 'Switches of each network',
        choices: { 0: 'Not described', 1: '1', 2: '2, teamed' },
    },
    { ...flag('mobile-server', 'None', 'One'), label: 'Mobile server', isAsked: hasXProtect },
    {
        ...flag('camera-network', 'Not described', 'Separate'),
        label: 'Camera network',
        isAsked: hasRecorders,
    },
    {
        name: 'monitoring',
        label: 'Monitoring of hung services',
        choices: { none: 'Off', alert: 'Alert', restart: 'Restart' },
    },
    {
        name: 'domain-controllers',
        label: 'Domain controllers',
        choices: { 0: 'Not described', 1: '1', 2: '2', 3: '3' },
    },
    {
        name: 'support-hours',
        label: 'Support hours',
        isText: true,
        help: 'When repairs can begin: 24x7, office, or such as Monday-Saturday 07:00-19:00.',
    },
];
