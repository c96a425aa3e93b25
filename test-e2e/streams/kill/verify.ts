/** Computes the results from the input with plain maps, and compares them with the output topics and the stores. */
import { utf8Decode } from '@moldau/base';
import type { Client, Message } from '@moldau/client';
import type { Topic } from '@moldau/streams';
import { GRACE_MS, ITEM_WINDOWS, ITEMS, JOIN_MS, ORDERS, PAID, PAYMENTS, WINDOW_MS, WINDOWS } from './topology.ts';

/** The lines that each output topic and each store must have, each once. */
export type Results = Readonly<
  Record<'items' | 'windows' | 'item-windows' | 'paid' | 'letters' | 'per-item' | 'per-window', readonly string[]>
>;

/** Until so many records bear out the first time of a partition, a record beyond the grace may still be counted. */
const DOUBTED_COUNT = 1_100n;

export async function freshResults(client: Client): Promise<{ results: Results; figures: string }> {
  const [orders, payments] = await Promise.all([committedIn(client, ORDERS), committedIn(client, PAYMENTS)]);
  const paymentOf = new Map(payments.map((payment) => [payment.key, payment]));
  const items = new Map<string, number>();
  const windows = new Map<string, { count: number; partition: number; closesMs: number }>();
  const itemWindows = new Map<string, { count: number; closesMs: number }>();
  const streamTimes = new Map<number, number>();
  const paid: string[] = [];
  const written = new Set(await lettersIn(client));
  const letters: string[] = [];
  for (const { key: user, value: order, timestamp, partition, offset } of orders) {
    if (order === null) continue;
    items.set(order.item, (items.get(order.item) ?? 0) + 1);
    const payment = paymentOf.get(order.id);
    if (payment && Math.abs(payment.timestamp - timestamp) <= JOIN_MS) {
      paid.push(`${order.id} ${order.item} ${payment.value}`);
    }
    const streamTimeMs = Math.max(streamTimes.get(partition) ?? 0, timestamp);
    streamTimes.set(partition, streamTimeMs);
    const startMs = timestamp - (timestamp % WINDOW_MS);
    const closesMs = startMs + WINDOW_MS + GRACE_MS;
    const window = `${user}@${startMs}`;
    const isCountedIn = (step: string): boolean => {
      const letter = `${step} ${order.id}`;
      const isLate = closesMs <= streamTimeMs && (offset >= DOUBTED_COUNT || written.has(letter));
      if (isLate) letters.push(letter);
      return !isLate;
    };
    if (isCountedIn('per-window'))
      windows.set(window, { count: (windows.get(window)?.count ?? 0) + 1, partition, closesMs });
    const itemWindow = `${order.item}@${startMs}`;
    if (isCountedIn('per-item-window'))
      itemWindows.set(itemWindow, { count: (itemWindows.get(itemWindow)?.count ?? 0) + 1, closesMs });
  }
  const itemLines = [...items].map(([item, count]) => `${item} ${count}`);
  const closed = [...windows].filter(([, { partition, closesMs }]) => closesMs <= (streamTimes.get(partition) ?? 0));
  const leastMs = Math.min(...streamTimes.values());
  return {
    results: {
      items: itemLines,
      windows: closed.map(([window, { count }]) => `${window} ${count}`),
      'item-windows': [...itemWindows].flatMap(([window, { count, closesMs }]) =>
        closesMs <= leastMs ? `${window} ${count}` : [],
      ),
      paid,
      letters,
      'per-item': itemLines,
      'per-window': [...windows].map(([window, { count }]) => `${window} ${count}`),
    },
    figures: `${orders.length} orders (${letters.length} dead letters of late ones), ${payments.length} payments`,
  };
}

/** @param url the queries of one instance, which asks the others */
export async function actualResults(client: Client, url: string): Promise<Results> {
  const [items, windows, itemWindows, paid] = await Promise.all([
    committedIn(client, ITEMS),
    committedIn(client, WINDOWS),
    committedIn(client, ITEM_WINDOWS),
    committedIn(client, PAID),
  ]);
  const counts = new Map<string | null, bigint | null>();
  const repeated: string[] = [];
  for (const { key, value } of items) {
    if ((value ?? 0n) <= (counts.get(key) ?? 0n)) repeated.push(`${key} ${value} after ${counts.get(key)}`);
    counts.set(key, value);
  }
  return {
    items: [...repeated, ...[...counts].map(([item, count]) => `${item} ${count}`)],
    windows: windows.map(({ key, value }) => `${key?.key}@${key?.startMs} ${value}`),
    'item-windows': itemWindows.map(({ key, value }) => `${key?.key}@${key?.startMs} ${value}`),
    paid: paid.map(({ key, value }) => `${key} ${value}`),
    letters: await lettersIn(client),
    'per-item': await storeAt(url, 'per-item'),
    'per-window': await storeAt(url, 'per-window'),
  };
}

/** Returns the lines that are missing, and those that are wrong or repeated. */
export function differences(expected: readonly string[], actual: readonly string[]) {
  const missing = new Set(expected);
  const extra = actual.filter((line) => !missing.delete(line));
  return { missing: [...missing], extra };
}

async function lettersIn(client: Client): Promise<string[]> {
  const name = 'shop-dead-letters';
  if (!(await client.admin().listTopics()).includes(name)) return [];
  return (await committedIn(client, { ...ORDERS, name })).map(({ value, headers }) => {
    const step = headers.find((header) => header.name === '__dlq.errors.step')?.value;
    return `${step && utf8Decode(step)} ${value?.id}`;
  });
}

async function committedIn<K, V>(client: Client, { name, key, value }: Topic<K, V>): Promise<Message<K, V>[]> {
  const assignments = [{ topic: name, from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, until: 'end', key, value });
  const messages: Message<K, V>[] = [];
  for await (const message of consumer) messages.push(message);
  return messages;
}

interface Page {
  readonly entries: readonly { key: string; value: number; window?: { startMs: number } }[];
  readonly cursor?: string;
}

async function storeAt(url: string, store: string): Promise<string[]> {
  const lines: string[] = [];
  for (let cursor: string | undefined = '0.'; cursor !== undefined; ) {
    const response = await fetch(`${url}/v1/stores/${store}?limit=1000&cursor=${cursor}`);
    if (!response.ok) return [await response.text()];
    const page = (await response.json()) as Page;
    lines.push(...page.entries.map(({ key, value, window }) => `${key}${window ? `@${window.startMs}` : ''} ${value}`));
    cursor = page.cursor;
  }
  return lines;
}
