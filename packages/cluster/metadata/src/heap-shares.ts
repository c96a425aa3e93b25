/**
 * How a node divides its heap among the kinds of stored state. A node must load all of them to start, so the shares of a
 * role add up to less than its heap. Each kind has its own, so that a flood of one does not stop the others.
 */

/**
 * Percent of a role's heap. With the heaps of the Helm chart, each share holds what the limits by number and the defaults
 * of the settings allow. Both roles keep their own image of the metadata.
 */
export const HEAP_PERCENTS = {
  broker: {
    offsets: 15,
    lags: 5,
    groups: 6,
    'transactional ids': 8,
    'share states': 12,
    'delayed jobs': 27,
    replicas: 15,
    'topics and partitions': 5,
    configs: 4,
  },
  controller: { 'topics and partitions': 50, configs: 25 },
} as const;

type Role = keyof typeof HEAP_PERCENTS;

/** The heap of a role for which budgets are computed unless a node names its own. */
export const HEAP_BYTES_DEFAULT: number = 1024 * 1024 * 1024;
/** Heap of a node for its code, its new objects and the requests that are under way. */
const WORKING_BYTES = 64 * 1024 * 1024;
/** A heap that is hardly larger than that still gives this part to its roles. */
const ROLES_PART_MIN = 1 / 4;
/** The controller's part in a node with both roles. */
const CONTROLLER_PART = 1 / 8;

/** Returns the heap that each role of a node divides into its shares. */
export function heapsOfRoles(limitBytes: number, roles: ReadonlySet<Role>): Readonly<Record<Role, number>> {
  const bytes = Math.floor(Math.max(limitBytes - WORKING_BYTES, limitBytes * ROLES_PART_MIN));
  if (roles.size === 1) return { broker: bytes, controller: bytes };
  const controller = Math.floor(bytes * CONTROLLER_PART);
  return { broker: bytes - controller, controller };
}

/** Returns the budget of one kind of state. @param percent of {@link HEAP_PERCENTS} */
export function shareBytes(heapBytes: number, percent: number): number {
  return Math.floor((heapBytes * percent) / 100);
}
