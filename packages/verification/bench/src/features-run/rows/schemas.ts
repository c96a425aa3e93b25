/** Typed topics with zod and a registry, beside the same client with `json()` and a call of the schema by hand. */

import assert from 'node:assert/strict';
import { createClient, defineTopic, json } from '@moldau/client';
import { costOf, SELF } from '../cost.ts';
import type { Load, Row } from '../row.ts';
import { libraryIn, service } from '../services.ts';
import { inLanes, times } from '../steps.ts';
import { Topic } from '../topics.ts';
import { type Order, order } from '../values.ts';

/** The part of zod that the benchmark uses. */
interface Zod extends Record<'int' | 'string' | 'boolean', () => unknown> {
  object(shape: object): {
    parse(value: unknown): Order;
    readonly '~standard': {
      readonly version: 1;
      readonly vendor: string;
      readonly validate: (value: unknown) => { value: Order };
      readonly types?: { readonly input: Order; readonly output: Order };
    };
  };
}

type Way = 'declared' | 'by hand' | 'validated';

const PER_CALL = 500;
const ORDERS = { size: 5_000, input: 'orders of 100 B', unit: 'record', figures: ['processor'] } as const;

export const ROWS: readonly Row[] = [
  {
    name: 'produce',
    ...ORDERS,
    counts: 'client',
    ways: { '': producing('declared', 'client') },
    peers: { 'zod and JSON by hand': producing('by hand', 'client') },
  },
  {
    name: 'consume',
    ...ORDERS,
    counts: 'client',
    ways: { '': consuming('declared') },
    peers: { 'zod and JSON by hand': consuming('by hand') },
  },
  {
    name: 'validate',
    ...ORDERS,
    counts: 'broker',
    ways: { '': producing('validated', 'broker') },
    peers: { 'a topic without validation': producing('declared', 'broker') },
  },
];

async function open(way: Way) {
  const z = libraryIn<Zod>(await service('libraries'), 'zod');
  const [int, text] = [z.int(), z.string()];
  const schema = z.object({ id: int, customer: text, item: text, cents: int, paid: z.boolean(), note: text });
  const [{ bootstrap, pids }, { url }] = [await service('broker'), await service('registry')];
  const client = createClient({ bootstrap, registry: { url } });
  const topic = await Topic.create(client, {
    configs: { 'confluent.value.schema.validation': `${way === 'validated'}` },
  });
  const declared = defineTopic(topic.name, { value: schema });
  const [typed, plain] = [client.producer(), client.producer({ value: json<Order>() })];
  const withoutSchema = (id: number) => plain.send(topic.name, { value: schema.parse(order(id)) });
  if (way === 'validated') await assert.rejects(withoutSchema(0), 'the broker does not validate');
  const send = way === 'by hand' ? withoutSchema : (id: number) => typed.send(declared, { value: order(id) });
  const sendAll = (size: number): Promise<void> =>
    inLanes({ count: size / PER_CALL, lanes: 4 }, (call) =>
      Promise.all(times(PER_CALL, (id) => send(call * PER_CALL + id))),
    );
  return { client, pids, topic, schema, declared, sendAll };
}

function producing(way: Way, counted: 'client' | 'broker'): Load {
  return async () => {
    const { topic, pids, sendAll } = await open(way);
    return (size) => topic.growsBy(size, () => costOf(size, counted === 'client' ? SELF : pids, () => sendAll(size)));
  };
}

function consuming(way: Way): Load {
  return async () => {
    const { client, topic, schema, declared, sendAll } = await open(way);
    return async (size) => {
      const from = BigInt(await topic.end());
      await sendAll(size);
      let sum = 0;
      const cost = await costOf(size, SELF, async () => {
        if (way === 'by hand') {
          const assignments = [{ topic: topic.name, from }];
          await using consumer = client.consumer({ assignments, until: 'end', value: json() });
          for await (const { value } of consumer) sum += schema.parse(value).id;
        } else {
          await using consumer = client.consumer({ assignments: [{ topic: declared, from }], until: 'end' });
          for await (const { value } of consumer) sum += value?.id ?? Number.NaN;
        }
      });
      assert.equal(sum, (size * (size - 1)) / 2);
      return cost;
    };
  };
}
