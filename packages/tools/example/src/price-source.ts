import { setTimeout as delay } from 'node:timers/promises';
import { present } from '@moldau/base';
import { defineSource, field, type SourceConnector } from '@moldau/connect';
import { loadMarketData } from './market-data.ts';

const TICK_MS = 100;
/** 500 prices per second. */
const PRICES_PER_TICK = 50;
const PARTITION = { file: 'prices.csv' };

/** Publishes the prices in the order of their dates, again and again. Its offset counts them across all rounds. */
export const priceSource: SourceConnector = defineSource({
  name: 'PriceSource',
  version: '1',
  description: 'Replays real prices, 500 each second.',
  config: {
    topic: field.string({ doc: 'Topic for the prices.' }),
    skip: field.long({ doc: 'Number of prices to leave out, if there is no offset yet.', default: 0, min: 0 }),
  },
  isExactlyOnce: () => true,
  checkOffset: ({ offset }) =>
    offset === null || (Number.isSafeInteger(offset['published']) && Number(offset['published']) >= 0)
      ? undefined
      : 'An offset has the whole number "published".',
  async *poll({ config, offset, signal }) {
    const prices = await loadMarketData();
    let published = Number(offset(PARTITION)?.['published'] ?? config.skip);
    while (!signal.aborted) {
      const tick = delay(TICK_MS);
      const records = Array.from({ length: PRICES_PER_TICK }, () => {
        const price = present(prices[published % prices.length], 'a price');
        const round = Math.floor(published++ / prices.length);
        return { topic: config.topic, key: price.symbol, value: { ...price, round } };
      });
      yield { records, offsets: [{ partition: PARTITION, offset: { published } }] };
      await tick;
    }
  },
});
