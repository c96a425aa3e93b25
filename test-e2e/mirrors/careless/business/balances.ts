import { json, streams, string, TopologyError, topic } from '@moldau/streams';
import { type Balance, type Entry, TOPICS } from '../history.ts';
import type { App } from './app.ts';

/** The mirror selects the application's topics and its group by this name. */
const OPTIONS = {
  applicationId: 'app.sums',
  commitIntervalMs: 1_000,
  sessionTimeoutMs: 6_000,
  compression: 'none',
} as const;

/** A stream application with exactly-once, which sums the entries of each account. */
export function sumEntries(app: App): void {
  const builder = streams();
  builder
    .stream(topic(TOPICS.entries, string(), json<Entry>()), { partitioner: 'custom' })
    .groupByKey()
    .aggregate<Balance>({
      store: 'balances',
      value: json<Balance>(),
      initial: () => ({ sum: 0, transfers: [] }),
      add: ({ sum, transfers }, { amount, transfer }) => ({ sum: sum + amount, transfers: [...transfers, transfer] }),
    })
    .to(topic(TOPICS.balances, string(), json<Balance>()));
  app.keep(async () => {
    try {
      await (await builder.run({ ...OPTIONS, client: app.client })).closed;
    } catch (error) {
      if (!(error instanceof TopologyError)) throw error;
      app.stage.history.refusals.push({ ...app.now, message: error.message });
    }
  });
}

/** Sets the last result of each account. */
export async function readBalances(app: App, balances: Map<string, Balance>): Promise<void> {
  for (const { key, value } of await app.read(TOPICS.balances)) balances.set(key, JSON.parse(value));
}
