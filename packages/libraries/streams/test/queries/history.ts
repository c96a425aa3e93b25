import { keyValueStore, type Query, type QueryResult, streams, string } from '../../src/index.ts';
import { WORDS } from '../runtime/stage.ts';

export const HISTORY = keyValueStore('history', string(), string(), { isOrdered: true });

/** Keeps each record under the key `KEY/VALUE` in the partition of its input, and counts the records of each value. */
export function history() {
  const builder = streams();
  const words = builder.stream(WORDS);
  words.process(
    (context) => {
      const store = context.store(HISTORY);
      return (value, key) => store.put(`${key}/${value}`, value);
    },
    { stores: [HISTORY] },
  );
  const perValue = words.groupBy((value) => value, string()).count({ store: 'per-value' });
  return { builder, perValue };
}

/** Returns the entries of all pages. */
export async function allPages<Entry>(ask: (page: Pick<Query, 'cursor'>) => Promise<QueryResult<Entry>>) {
  const entries: Entry[] = [];
  for (let cursor: string | undefined, hasMore = true; hasMore; ) {
    const page = await ask({ cursor });
    entries.push(...page.entries);
    ({ cursor, hasMore } = page);
  }
  return entries;
}
