/**
 * Data folders from before the example had a connector and a topology. Their one strategy kept its offsets in
 * `example-strategy.json`, and their feed found its place from the last prices. Its positions follow from the orders.
 */
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import type { Client } from '@moldau/client';
import { loadMarketData, type Price } from '../market-data.ts';
import { SIGNALS_ID } from '../signals.ts';
import { PRICES, type PriceEvent } from '../topics.ts';

/**
 * Lets the topology continue where that strategy stopped, and deletes its file. Returns the number of prices that were
 * published; 0 without such a file.
 */
export async function takeOverEarlierData(client: Client, data: string): Promise<number> {
  const file = path.join(data, 'example-strategy.json');
  if (!existsSync(file)) return 0;
  const { next }: { next: Record<string, string> } = JSON.parse(await readFile(file, 'utf8'));
  const offsets = Object.entries(next).map(([partition, offset]) => ({
    topic: PRICES.name,
    partition: Number(partition),
    offset: BigInt(offset),
  }));
  if (offsets.length > 0) await client.admin().alterGroupOffsets(SIGNALS_ID, offsets);
  const published = publishedCount(await loadMarketData(), await lastPrices(client));
  await rm(file);
  return published;
}

/**
 * Returns how many prices were published, given the last one of each partition. The feed continues after the furthest.
 * Prices are numbered across all rounds.
 */
export function publishedCount(prices: readonly Price[], last: readonly PriceEvent[]): number {
  const places = new Map(prices.map(({ symbol, date }, index) => [`${symbol} ${date}`, index]));
  return last.reduce((count, { symbol, date, round }) => {
    const place = places.get(`${symbol} ${date}`);
    return place === undefined ? count : Math.max(count, round * prices.length + place + 1);
  }, 0);
}

/** Returns the last price of each non-empty partition. @throws MoldauError */
async function lastPrices(client: Client): Promise<readonly PriceEvent[]> {
  const admin = client.admin();
  const [topic] = await admin.describeTopics([PRICES.name]);
  const partitions = (topic?.partitions ?? []).map(({ partition }) => ({ topic: PRICES.name, partition }));
  const offsets = async (at: 'earliest' | 'latest'): Promise<readonly bigint[]> => {
    const specs = partitions.map((each) => ({ ...each, at }));
    return (await admin.listOffsets(specs)).map(({ offset }) => offset);
  };
  const [starts, ends] = await Promise.all([offsets('earliest'), offsets('latest')]);
  const assignments = partitions.flatMap((each, index) => {
    const [start = 0n, end = 0n] = [starts[index], ends[index]];
    return end > start ? [{ ...each, from: end - 1n }] : [];
  });
  const found = new Map<number, PriceEvent | null>();
  if (assignments.length === 0) return [];
  await using consumer = client.consumer({ assignments, value: PRICES.value, onOffsetOutOfRange: 'latest' });
  for await (const { partition, value } of consumer) {
    found.set(partition, value);
    if (found.size === assignments.length) break;
  }
  return [...found.values()].filter((value) => value !== null);
}
