import { type Builder, json, streams, tumbling } from '@moldau/streams';
import type { Price } from './market-data.ts';
import { ORDERS, PARTITIONS, type Positions, PRICES, SIGNALS } from './topics.ts';

/** The id of the application, and so of its group. */
export const SIGNALS_ID = 'trading-signals';

interface Total {
  readonly count: number;
  readonly sum: number;
  readonly last: Price;
}

/** Averages the prices of each symbol over each second, and joins the averages with the sum of the orders. */
export function signalsTopology(): Builder {
  const builder = streams();
  const positions = builder
    .stream(ORDERS)
    // A join needs the same number of partitions on both sides.
    .repartition({ name: 'orders', partitions: PARTITIONS })
    .groupByKey()
    .aggregate({
      store: 'positions',
      value: json<Positions>(),
      initial: (): Positions => ({}),
      add: (held, { strategy = 'trend', side, quantity }) => ({
        ...held,
        [strategy]: (held[strategy] ?? 0) + (side === 'buy' ? quantity : -quantity),
      }),
    });
  builder
    // The feed gives each symbol a partition of its own.
    .stream(PRICES, { partitioner: 'custom' })
    .groupByKey()
    // One feed writes the prices in order, so a signal need not wait for any.
    .windowedBy(tumbling('1s', { grace: 0 }))
    .aggregate({
      store: 'totals',
      value: json<Total>(),
      initial: () => ({ count: 0, sum: 0, last: { symbol: '', date: '', price: 0 } }),
      add: ({ count, sum }, { symbol, date, price }) => ({
        count: count + 1,
        sum: sum + price,
        last: { symbol, date, price },
      }),
    })
    .suppress()
    .toStream()
    .filter((total) => total !== null)
    .selectKey((_total, { key }) => key)
    .withCodecs({ key: PRICES.key })
    .leftJoinTable(positions, (total, held) => ({
      ...total.last,
      average: total.sum / total.count,
      positions: held ?? {},
    }))
    .to(SIGNALS);
  return builder;
}
