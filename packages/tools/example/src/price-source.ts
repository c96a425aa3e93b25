import { setTimeout as delay } from 'node:timers/promises';
import { defineSource, field, type SourceConnector } from '@moldau/connect';
import { loadMarketData, replayOf } from './market-data.ts';

/** Each tick is a transaction, which costs far more than its records. */
const TICK_MS = 1_000;
const PRICES_PER_TICK = 120;
const PARTITION = { file: 'prices.csv' };

/** Publishes the prices again and again. Its offset has the arguments of {@link replayOf}. */
export const priceSource: SourceConnector = defineSource({
  name: 'PriceSource',
  version: '1',
  description: 'Replays real prices, 120 each second.',
  config: {
    topic: field.string({ doc: 'Topic for the prices.' }),
    skip: field.long({ doc: 'Number of prices to leave out, if there is no offset yet.', default: 0, min: 0 }),
  },
  isExactlyOnce: () => true,
  topics: ({ topic }) => ({ topic: [topic] }),
  checkOffset: ({ offset }) =>
    offset === null ||
    [offset['published'], offset['turn'] ?? 0].every((it) => Number.isSafeInteger(it) && Number(it) >= 0)
      ? undefined
      : 'An offset has the whole number "published", and may have the whole number "turn".',
  async *poll({ config, offset, signal }) {
    const published = Number(offset(PARTITION)?.['published'] ?? config.skip);
    let turn = Number(offset(PARTITION)?.['turn'] ?? 0);
    const priceAt = replayOf(await loadMarketData(), published);
    while (!signal.aborted) {
      const tick = delay(TICK_MS, undefined, { signal }).catch(() => undefined);
      const records = Array.from({ length: PRICES_PER_TICK }, () => {
        const { partition, ...value } = priceAt(turn++);
        return { topic: config.topic, partition, key: value.symbol, value };
      });
      yield { records, offsets: [{ partition: PARTITION, offset: { published, turn } }] };
      await tick;
    }
  },
});
