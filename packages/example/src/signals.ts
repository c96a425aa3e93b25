import { type Builder, json, streams, tumbling } from '@moldau/streams';
import { ORDERS, PARTITIONS, type Positions, PRICES, SIGNALS } from './topics.ts';

/** The id of the application, and so of its group. */
export const SIGNALS_ID = 'trading-signals';

interface Total {
  readonly count: number;
  readonly sum: number;
  /** Of the last price. */
  readonly date: string;
  readonly price: number;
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
      initial: () => ({}),
      add: (held, { strategy = 'trend', side, quantity }) => ({
        ...held,
        [strategy]: (held[strategy] ?? 0) + (side === 'buy' ? quantity : -quantity),
      }),
    });
  builder
    .stream(PRICES)
    .groupByKey()
    .windowedBy(tumbling('1s', { grace: 0 }))
    .aggregate({
      store: 'totals',
      value: json<Total>(),
      initial: () => ({ count: 0, sum: 0, date: '', price: 0 }),
      add: ({ count, sum }, { date, price }) => ({ count: count + 1, sum: sum + price, date, price }),
    })
    .suppress()
    .toStream()
    .filter((total) => total !== null)
    .selectKey((_total, { key }) => key)
    .withCodecs({ key: PRICES.key })
    .leftJoin(positions, ({ count, sum, date, price }, held, symbol) => ({
      symbol,
      date,
      price,
      average: sum / count,
      positions: held ?? {},
    }))
    .to(SIGNALS);
  return builder;
}
