/** Generated from vocabulary/parts.def by tools/update-docs. */

/** The kinds of part that `clustersim faults` lists. The diagram shows those with an icon. */
export const ICONS = {
    node: 'server',
    network: 'server',
    group: 'service',
    resource: 'service',
    database: undefined,
    computer: 'server',
    array: 'database',
    storage: 'database',
    controller: 'server',
    disk: 'disk',
    witness: 'disk',
    component: undefined,
    domain: 'building',
    switch: 'server',
    'mirror-witness': 'disk',
} as const;

export type ComponentType = keyof typeof ICONS;
