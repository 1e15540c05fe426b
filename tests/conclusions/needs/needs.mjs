// The checker of the property "needs-count". It reads only a raw trace, and has its own table of needs.

/** @import { Json } from '../program.mjs' */

const BRIEF_US = 15e6; // a shorter wait is no outage (facts 4.2.h)

/** The component whose databases a service needs (facts X45, X80, X81, X85). */
const NEEDS_DATABASES_OF = {
    'client/Log in': ['component/Management Server', 'component/Identity Provider'],
    'client/Configuration': ['component/Management Server'],
    'client/Events and alarms': ['component/Event Server'],
    'client/Logging': ['component/Log Server'],
};

/** Faults after which a part serves nobody, each with its repair. */
const REPAIR_OF = { BlockService: 'RepairService', PullCable: 'PlugCable', FailNetwork: 'RepairNetwork' };

/** What a trace has said up to an instant. */
class Observed {
    /** @type {Map<string, Json>} the last record of each kind, subject and property */
    #last = new Map();
    /** @type {Json[]} */
    #links = [];
    /** @type {Json[]} */
    #faults = [];
    /** @type {Json[]} */
    declared = [];

    /** @param {Json} record */
    take(record) {
        const { kind, subject, what } = record;
        if (kind === 'declare') {
            this.declared.push(record);
        } else if (kind === 'link') {
            this.#links.push(record);
        } else if (kind === 'fault' && Object.hasOwn(REPAIR_OF, what)) {
            this.#faults.push(record);
        } else if (kind === 'repair') {
            this.#faults = this.#faults.filter(it =>
                it.subject !== subject || Reflect.get(REPAIR_OF, it.what) !== what);
        }
        this.#last.set(`${kind} ${subject} ${kind === 'set' ? what : ''}`, record);
    }

    /**
     * @param {string} kind
     * @param {string} subject
     */
    last(kind, subject, property = '') {
        return this.#last.get(`${kind} ${subject} ${property}`);
    }

    /**
     * @param {string} subject
     * @param {string} how
     * @returns {string[]}
     */
    linked(subject, how) {
        return this.#links.filter(it => it.subject === subject && it.what === how).map(it => it.object);
    }

    /**
     * Whether a fault of the part stands, for every node or for the one on which it runs.
     * @param {string} subject
     */
    isBroken(subject) {
        const node = this.last('work', subject)?.object;
        return this.#faults.some(it => it.subject === subject && (it.object ?? node) === node);
    }

    /** @param {string} subject */
    works(subject) {
        return this.last('work', subject)?.to === 'working';
    }
}

/**
 * What a resource lacks; undefined: nothing.
 * @param {Observed} world
 * @param {string} resource
 */
function resourceLacks(world, resource) {
    /** @type {string} */
    const expression = world.last('set', resource, 'DependencyExpression')?.to ?? '';
    const lacking = expression.split(' and ').find(term => {
        const providers = [...term.matchAll(/\[(.*?)\]/g)].map(([, name]) => `resource/${name}`);
        return providers.length > 0 && !providers.some(it => world.works(it));
    });
    return world.isBroken(resource) ? 'its own service' : lacking;
}

/**
 * @param {Observed} world
 * @param {string} database
 */
function databaseLacks(world, database) {
    const instance = world.declared.find(it => it.subject === database).object;
    const disks = world.linked(database, 'lies-on');
    const holders = world.declared.map(it => it.subject)
        .filter(it => world.linked(it, 'holds').some(disk => disks.includes(disk)));
    const resources = [...world.linked(instance, 'runs-as'), ...holders];
    return world.last('state', database)?.to !== 'ONLINE' ? database
        : world.isBroken(instance) ? instance
            : resources.find(it => !world.works(it) || resourceLacks(world, it) !== undefined);
}

/**
 * Without a camera network, recording needs the cable and the network of the server that records.
 * @param {Observed} world
 * @param {string} client
 */
function recordingLacks(world, client) {
    const machine = world.last('work', client).object;
    const shared = world.declared.every(it =>
        it.what !== 'cluster' || world.linked(it.subject, 'cameras-on').length === 0);
    return shared ? [machine, 'network/Public'].find(it => world.isBroken(it)) : undefined;
}

/**
 * @param {Observed} world
 * @param {string} subject a resource or a service that is said to work
 * @returns {string | undefined}
 */
function lacks(world, subject) {
    if (subject.startsWith('resource/')) {
        return resourceLacks(world, subject);
    }
    if (subject.startsWith('client/Recording')) {
        return recordingLacks(world, subject);
    }
    /** @type {string[]} */
    const components = Reflect.get(NEEDS_DATABASES_OF, subject) ?? [];
    return components.flatMap(it => world.linked(it, 'uses'))
        .map(it => databaseLacks(world, it)).find(Boolean);
}

/**
 * Each part that works for more than a brief wait while something that it needs does not serve.
 * @param {Json[]} records
 * @returns {string[]} sentences
 */
export function violationsIn(records) {
    const world = new Observed();
    /** @type {Map<string, number>} */
    const lackingSince = new Map();
    /** @type {Map<string, string>} */
    const found = new Map();
    records.forEach((record, i) => {
        world.take(record);
        const next = records[i + 1]?.t_us ?? record.t_us;
        for (const { subject } of next > record.t_us ? world.declared : []) {
            const lack = world.works(subject) ? lacks(world, subject) : undefined;
            const since = lackingSince.get(subject) ?? record.t_us;
            if (lack === undefined) {
                lackingSince.delete(subject);
                continue;
            }
            lackingSince.set(subject, since);
            if (next - since > BRIEF_US && !found.has(subject)) {
                found.set(subject, `${subject} works from ${since / 1e6} s on without ${lack}`);
            }
        }
    });
    return [...found.values()];
}
