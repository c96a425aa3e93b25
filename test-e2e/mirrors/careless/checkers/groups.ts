import { type Delivery, deliveryText, type History } from '../history.ts';
import { forcedAfter } from './forced.ts';

/** The group does not read a record again after its commit, unless a forced failover has lost that commit. */
export function* commitsHold(history: History): Generator<string> {
  for (const [done, again] of repeats(history, history.reads))
    yield `${deliveryText(again)} is read again after the commit of ${deliveryText(done)}`;
}

/** The group reads each record that the source has in the end. A forced failover only makes it repeat records. */
export function* groupSkipsNothing({ audit, reads }: History): Generator<string> {
  const read = new Set(reads.map(({ value }) => value));
  for (const value of audit?.records ?? []) if (!read.has(value)) yield `the group has skipped ${value}`;
}

/** Returns each delivery that was done, with the next one of its record, if no forced failover came between them. */
export function* repeats(history: History, deliveries: readonly Delivery[]): Generator<[Delivery, Delivery]> {
  for (const same of Map.groupBy(deliveries, ({ value }) => value).values())
    for (const done of same) {
      const again = same.find(({ atMs }) => atMs > (done.doneMs ?? Infinity));
      if (again === undefined) continue;
      if (forcedAfter(history, done, done.topic, again.atMs).length === 0) yield [done, again];
    }
}
