/** A disk failure after which the databases must be restored, made of the program's faults. */
import type { Component, Fault, Step } from './cluster';

/** Assumed: after the disk's repair, an operator starts SQL Server, and later the restores. */
const START_US = 120e6;
const RESTORE_US = 300e6;

function faultOf(component: Component | undefined, verb: string): Fault | undefined {
    const all = [...(component?.faults ?? []), ...(component?.operations ?? [])];
    return all.find(({ steps }) => steps[0]?.action.do === verb);
}

function delayed(steps: readonly Step[] | undefined, delay_us: number): readonly Step[] {
    return steps?.map((step) => ({ ...step, delay_us })) ?? [];
}

/** Empty if the component is no disk with databases. A database without backups stays lost. */
export function dataLossOf(disk: Component, all: readonly Component[]): readonly Fault[] {
    const parentOf = (child: Component | undefined) => all.find(({ id }) => id === child?.parent);
    const databases = all.filter(
        ({ type, name }) => type === 'database' && disk.databases?.includes(name),
    );
    const damages = databases.flatMap((one) => faultOf(one, 'DamageDatabase') ?? []);
    const failure = faultOf(disk, 'FailDisk');
    if (!failure || !damages.length) {
        return [];
    }
    const start = faultOf(parentOf(parentOf(databases[0])), 'Stop-ClusterGroup')?.repair;
    const restores = damages.flatMap(({ repair }) => delayed(repair, RESTORE_US));
    const steps = [failure, ...damages].flatMap((one) => one.steps);
    const repair = restores.length
        ? [...(failure.repair ?? []), ...delayed(start, START_US), ...restores]
        : undefined;
    const repairTitle = 'Repair and restore from backup';
    return [{ title: 'Disk failure with data loss', steps, repair, repairTitle }];
}
