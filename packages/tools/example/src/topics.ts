import type { Client, Codec } from '@moldau/client';
import { MoldauError } from '@moldau/client';
import { json, string, type Topic, topic } from '@moldau/streams';
import type { Price } from './market-data.ts';
import { excludeFromBackups, ORDER_CONFIGS, RECORD_CONFIGS } from './topic-bounds.ts';

/** `round` counts how often the data has started again. */
export interface PriceEvent extends Price {
  readonly round: number;
}

/** Shares of one symbol that each strategy holds. A negative number is a short position. */
export type Positions = Readonly<Record<string, number>>;

/** The last price of a symbol in a window, with the average of that window. */
export interface Signal extends Price {
  readonly average: number;
  readonly positions: Positions;
}

export interface Order extends Price {
  /** Missing in the orders of data folders from the time when there was one strategy. */
  readonly strategy?: string;
  readonly side: 'buy' | 'sell';
  readonly quantity: number;
  /** Partition and offset of the signal. */
  readonly cause: string;
}

export const PARTITIONS = 6;

// The key of each topic is the symbol, so that the records of one symbol stay in order.
export const PRICES: Topic<string, PriceEvent> = topic('prices', string(), priceCodec(), { partitions: PARTITIONS });
export const SIGNALS: Topic<string, Signal> = topic(
  'signals',
  string(),
  priceCodec<Signal>((it) => Number.isFinite(it.average) && it.positions instanceof Object),
  { partitions: PARTITIONS },
);
export const ORDERS: Topic<string, Order> = topic(
  'orders',
  string(),
  priceCodec<Order>((it) => Number.isFinite(it.quantity)),
  { partitions: 1 },
);
export const CONFIRMATIONS = { name: 'confirmations', partitions: 1 } as const;

/** Creates the topics if they do not exist, and bounds their size. */
export async function ensureExampleTopics(client: Client, replicationFactor: number): Promise<void> {
  const topics = [PRICES, SIGNALS, ORDERS, CONFIRMATIONS];
  for (const { name, partitions = 1 } of topics) {
    const configs = name === ORDERS.name ? ORDER_CONFIGS : RECORD_CONFIGS;
    try {
      await client.admin().createTopics([{ name, partitions, replicationFactor, configs }]);
    } catch (error) {
      if (!(error instanceof MoldauError) || error.code !== 'TOPIC_ALREADY_EXISTS') throw error;
    }
  }
  // The prices are most of the records, about 1 GB a day, and are only replayed from a file.
  await excludeFromBackups(client, PRICES.name);
}

/** Returns a codec for JSON that checks each value, because users may `moldau produce` anything to these topics. */
function priceCodec<T extends Price>(hasRest: (value: T) => boolean = () => true): Codec<T> {
  const { encode, decode } = json<T>();
  return {
    encode,
    decode(bytes) {
      const value = decode(bytes);
      if (typeof value?.symbol === 'string' && Number.isFinite(value.price) && hasRest(value)) return value;
      throw new TypeError('the value is not a record of the trading example');
    },
  };
}
