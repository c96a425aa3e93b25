import { type Client, string } from '@moldau/client';
import type { SearchOptions } from './search-options.ts';

export const TOPIC = 'bench-search';

/** The filters look for one record in so many. They are spread over the whole topic. */
const RARE_EVERY = 200_000;
const CITIES = ['Praha', 'Brno', 'Ostrava', 'Olomouc', 'Liberec'];

/** A search, as the parameters of the page's address, with the number of records that it must find. */
export interface Search {
  readonly name: string;
  readonly query: Readonly<Record<string, string>>;
  readonly matches: number;
}

/** With `count` a search reads the whole topic, however many records match. */
export function searchesOf(records: number): readonly Search[] {
  const rare = Math.ceil(records / RARE_EVERY);
  const all = { order: 'oldest', count: 'true' };
  return [
    { name: 'text', query: { ...all, filter: 'chargeback' }, matches: rare },
    { name: 'text, newest first', query: { ...all, order: 'newest', filter: 'chargeback' }, matches: rare },
    { name: 'pattern', query: { ...all, by: 'pattern', filter: 'charge-?back' }, matches: rare },
    {
      name: 'CEL',
      query: { ...all, by: 'cel', filter: 'value.status == "chargeback" && value.amount > 0' },
      matches: rare,
    },
    { name: 'text in every record', query: { ...all, filter: 'amount' }, matches: records },
  ];
}

/** @throws MoldauError */
export async function fillTopic(client: Client, { records, partitions }: SearchOptions): Promise<void> {
  await client.admin().createTopics([{ name: TOPIC, partitions, replicationFactor: 1 }]);
  let failure: unknown;
  const producer = client.producer({
    key: string(),
    value: string(),
    lingerMs: 5,
    onDelivery: ({ error }) => (failure ??= error),
  });
  for (let id = 0; id < records && failure === undefined; id++) {
    const order = {
      id,
      customer: `customer-${(id * 7_919) % 100_003}`,
      city: CITIES[id % CITIES.length],
      amount: (1 + ((id * 31) % 99_999)) / 100,
      status: id % RARE_EVERY === 0 ? 'chargeback' : 'paid',
      items: [{ sku: `sku-${id % 5_000}`, count: 1 + (id % 4) }],
    };
    const record = { key: `order-${id}`, value: JSON.stringify(order) };
    while (!producer.enqueue(TOPIC, record)) await producer.ready();
  }
  await producer.close();
  if (failure !== undefined) throw failure;
}
