import type { Codec } from '@moldau/client';
import { checkSameBuilder, type Flow } from '../steps/flow.ts';
import { encodeDifferently } from '../stores/key-samples.ts';
import { guarded } from '../task/failure.ts';
import { DEFAULT_PARTITIONER } from '../task/partitioner.ts';
import { TopologyError } from '../topology-error.ts';

/** The function of the user for each case that has a result: an inner join has only `both`. */
export interface Joiners<L, R, Out> {
  readonly both: (left: L, right: R) => Out;
  readonly left?: (left: L, right: null) => Out;
  readonly right?: (left: null, right: R) => Out;
}

/** Returns the method of the builder that these joiners stand for. */
export function kindOf({ left, right }: Joiners<never, never, unknown>): string {
  return right ? 'outerJoin' : left ? 'leftJoin' : 'join';
}

export function guardedJoiners<L, R, Out>(step: string, { both, left, right }: Joiners<L, R, Out>): Joiners<L, R, Out> {
  return {
    both: guarded(step, both),
    ...(left && { left: guarded(step, left) }),
    ...(right && { right: guarded(step, right) }),
  };
}

/** Returns the joined row of two tables; null if there is none. */
export function joinRows<L, R, Out>(joiners: Joiners<L, R, Out | null>, left: L | null, right: R | null): Out | null {
  if (left === null) return right === null ? null : (joiners.right?.(null, right) ?? null);
  return (right === null ? joiners.left?.(left, null) : joiners.both(left, right)) ?? null;
}

/** Whether two flows have different partitioners. One without a placement gets the default, from its repartition. */
export function arePlacedDifferently(left: Flow<unknown, unknown>, right: Flow<unknown, unknown>): boolean {
  const [first, second] = [left, right].map(({ placement }) => placement?.partitioner ?? DEFAULT_PARTITIONER);
  return first !== second;
}

/**
 * Returns the codec of the keys of a join: that of a side that stays in its partitions, if there is one.
 *
 * @throws TopologyError if both stay, and equal keys would be in different partitions
 */
export function commonKey<K>(name: string, left: Flow<K, unknown>, right: Flow<K, unknown>): Codec<K> | undefined {
  checkSameBuilder(left, right);
  if (left.placement && right.placement && encodeDifferently(left.key, right.key)) {
    throw new TopologyError(
      `${name} joins ${left.anchor} and ${right.anchor}, whose keys have different codecs: ` +
        'call withCodecs({ key: ... }) on one of the streams with the codec of the other side',
    );
  }
  return left.placement === undefined ? (right.key ?? left.key) : (left.key ?? right.key);
}
