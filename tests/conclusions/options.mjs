// What the options of init say about a design.

/**
 * Options of init without their dashes. `true` is one without a value, `false` none.
 * @typedef {Record<string, string | number | boolean>} Options
 */

/** @param {Options} options */
export const isPair = options => options.template === 'failover-pair';
/** @param {Options} options */
export const isCluster = options =>
    !isPair(options) && (options.nodes === undefined || `${options.nodes}`.includes(','));
/** @param {Options} options */
export const isXProtect = options => options.template === 'xprotect' || isPair(options);
/** @param {Options} options */
export const isSpread = options => Boolean(options.rooms ?? options.sites ?? options.racks);
/** @param {Options} options */
export const hasReplicas = options => options.sql === 'availability-group';
/** Whether roles have disks. @param {Options} options */
export const hasDisks = options =>
    isCluster(options) && options.template !== 'generic' && options.sql !== 'outside' &&
    !hasReplicas(options);
