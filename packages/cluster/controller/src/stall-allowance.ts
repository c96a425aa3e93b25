/** A node needs about 10 ms of processor time to change 1,000 partitions, and may share its core with others. */
const MS_PER_THOUSAND_PARTITIONS = 40;

/**
 * Returns how long a node may be silent because it changes this many partitions in one step. A timeout that ignored
 * this would replace the node, and its successor would stall on the same work.
 */
export function stallAllowanceMs(partitions: number): number {
  return Math.floor(partitions / 1000) * MS_PER_THOUSAND_PARTITIONS;
}
