import type { Logger } from '@moldau/base';
import { NodeRandom } from '@moldau/host';
import type { LocalStoreSpec } from '../../src/state/task-state.ts';

export const ORDERED: LocalStoreSpec = { name: 'windows', layout: 'window:1', isOrdered: true, changelogId: 'one' };
export const PLAIN: LocalStoreSpec = { name: 'counts', layout: 'key-value', isOrdered: false, changelogId: 'two' };

/** Returns ports with a clock that the test sets, and the list of what was logged. */
export function statePorts() {
  const events: string[] = [];
  const time = { ms: 0 };
  const log = (event: string) => void events.push(event);
  const logger: Logger = { debug: log, info: log, warn: log, error: log, child: () => logger };
  return { events, time, logger, random: new NodeRandom(), clock: { nowMs: () => time.ms, wallMs: () => time.ms } };
}

export async function collected<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}
