import type { Client } from '@moldau/client';
import { ORDERS, type Order, PRICES, SIGNALS, type Signal } from './topics.ts';

const ORDERS_KEPT = 5;
/** More symbols than fit on a line. */
const SYMBOLS_MAX = 16;

/** What was committed to the three topics since the start, for the view. */
export class CommittedRecords {
  priceCount = 0;
  orderCount = 0;
  readonly averages: Map<string, number> = new Map();
  /** Newest first. */
  readonly orders: Order[] = [];

  /** Reads until the signal aborts. */
  async follow(client: Client, signal: AbortSignal): Promise<void> {
    const from = (topic: string) =>
      ({ assignments: [{ topic, from: 'latest' }], onOffsetOutOfRange: 'latest', onBadRecord: 'skip' }) as const;
    await using prices = client.consumer(from(PRICES.name));
    await using signals = client.consumer({ ...from(SIGNALS.name), value: SIGNALS.value });
    await using orders = client.consumer({ ...from(ORDERS.name), value: ORDERS.value });
    await Promise.all([
      prices.run(() => void this.priceCount++, { signal }),
      signals.run(({ value }) => this.#onSignal(value), { signal }),
      orders.run(({ value }) => this.#onOrder(value), { signal }),
    ]);
  }

  #onSignal(signal: Signal | null): void {
    if (this.averages.size >= SYMBOLS_MAX) this.averages.clear();
    if (signal !== null) this.averages.set(signal.symbol, signal.average);
  }

  #onOrder(order: Order | null): void {
    if (order === null) return;
    this.orderCount++;
    this.orders.unshift(order);
    this.orders.splice(ORDERS_KEPT);
  }
}
