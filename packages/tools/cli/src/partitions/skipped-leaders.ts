import { type Cluster, isMoving, unpreferredPartitions } from '@moldau/admin-plans';
import { counted, shortened } from '@moldau/base';
import type { Context } from '../context.ts';
import { keyOf } from './partition-arguments.ts';

/** Names what the controller passes over when it elects all. A partition that moves gets its leader at the end of the move. */
export function skipWarnings({ options }: Context, { brokers, topics }: Cluster): readonly string[] {
  const left = unpreferredPartitions(brokers, topics).filter((each) => !isMoving(each));
  const behind = left.filter((each) => !each.isr.includes(each.preferredId));
  const refused = options.dryRun === true ? [] : left.filter((each) => each.isr.includes(each.preferredId));
  const named = (some: typeof left): string =>
    `${counted(some.length, 'partition')}: ${shortened(some.map(keyOf).join(', '))}`;
  return [
    ...(behind.length > 0 ? [`the preferred leader is not in sync in ${named(behind)}`] : []),
    ...(refused.length > 0
      ? [`the preferred leader cannot lead now in ${named(refused)}. Elect one by name to see why`]
      : []),
  ];
}
