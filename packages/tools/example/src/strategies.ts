import type { Client, Message, Transaction } from '@moldau/client';
import { ORDERS, type Order, PARTITIONS, SIGNALS, type Signal } from './topics.ts';

/** `trend` expects that a price above its average rises further, `reversion` that it comes back. */
export const STRATEGIES = ['trend', 'reversion'] as const;
type Strategy = (typeof STRATEGIES)[number];

const QUANTITY = 100;
/** A signal may lack the latest orders, so a position can pass this limit. */
const POSITION_MAX = 500;
/** Distance from the average, as a part of it, from which a strategy trades. */
const THRESHOLD = 0.01;

/** Returns what a strategy does at a signal. It needs no state, because the signal has its position. */
export function decide(strategy: Strategy, { price, average, positions }: Signal): Order['side'] | undefined {
  if (Math.abs(price - average) < average * THRESHOLD) return undefined;
  const position = positions[strategy] ?? 0;
  if (price > average === (strategy === 'trend')) return position < POSITION_MAX ? 'buy' : undefined;
  return position > -POSITION_MAX ? 'sell' : undefined;
}

/** Trades as a group of its own until the signal aborts. An order is committed together with the offset of its cause. */
export async function runStrategy(client: Client, strategy: Strategy, signal: AbortSignal): Promise<void> {
  const id = `trading-${strategy}`;
  await using producer = client.producer({
    transactionalId: id,
    key: ORDERS.key,
    value: ORDERS.value,
  });
  // Aborts what a killed process has left open, which would hold back the readers of the orders.
  await producer.transaction(() => undefined, { signal });
  await using consumer = client.consumer({
    group: id,
    // A static member replaces a killed one at once.
    instanceId: id,
    topics: [SIGNALS.name],
    value: SIGNALS.value,
    autoCommit: false,
    onBadRecord: 'skip',
    // A signal that retention has deleted is too old to trade on.
    onOffsetOutOfRange: 'earliest',
  });
  const trade = async (
    { partition, offset, value }: Message<Uint8Array, Signal>,
    sender: Pick<Transaction<string, Order>, 'send'>,
  ): Promise<void> => {
    const side = value === null ? undefined : decide(strategy, value);
    if (value === null || side === undefined) return;
    const { symbol, date, price } = value;
    const order = { strategy, symbol, date, side, quantity: QUANTITY, price, cause: `${partition}:${offset}` };
    await sender.send(ORDERS.name, { key: symbol, value: order });
  };
  // One signal at a time would take a transaction each, and fall behind on a busy machine.
  await consumer.run(trade, { delivery: 'exactly-once', producer, concurrency: PARTITIONS, signal });
}
