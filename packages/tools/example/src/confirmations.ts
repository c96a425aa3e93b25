import { type Client, string } from '@moldau/client';
import { CONFIRMATIONS, ORDERS } from './topics.ts';

/** The id of the queue. */
export const CONFIRMER_ID = 'trading-confirm';

/** Confirms each order as a job of a queue, until the signal aborts. A record that is no order becomes a dead letter. */
export async function confirmOrders(client: Client, signal: AbortSignal): Promise<void> {
  await using producer = client.producer({ value: string() });
  const options = { group: CONFIRMER_ID, value: ORDERS.value, concurrency: 8, deadLetterTopic: 'dlq.orders', signal };
  await using worker = client.worker(ORDERS.name, options, async ({ value }) => {
    if (value === null) return;
    const { side, quantity, symbol, price } = value;
    const text = `${side === 'buy' ? 'Bought' : 'Sold'} ${quantity} ${symbol} at ${price}`;
    await producer.send(CONFIRMATIONS.name, { value: text });
  });
  await worker.closed;
}
