import assert from 'node:assert/strict';
import { type Client, type CompressionType, createClient, string } from '@moldau/client';
import { type Cluster, service } from './services.ts';
import { Arrivals, fail, times, until } from './steps.ts';
import { order } from './values.ts';

let names = 0;

/** Returns a name that no other load has. It suits topics, groups and tables. */
export function newName(): string {
  return `load_${process.pid}_${++names}`;
}

/** Returns the usual cluster, with a client. */
export async function connect(): Promise<Cluster & { readonly client: Client }> {
  const broker = await service('broker');
  return { ...broker, client: createClient({ bootstrap: broker.bootstrap }) };
}

interface Layout {
  /** Default: a new one. Sides that give the same name share the topic. */
  readonly name?: string;
  readonly partitions?: number;
  readonly configs?: Readonly<Record<string, string>>;
}

interface Content {
  readonly count: number;
  /** Default: an order as JSON. */
  readonly valueAt?: (index: number) => string;
  readonly keyAt?: (index: number) => string;
  readonly compression?: CompressionType;
}

/** A topic of a load, with the means to fill it and to check what a side has written. */
export class Topic {
  readonly name: string;
  readonly #client: Client;
  readonly #partitions: number;

  /** Stands for a topic that exists already. */
  constructor(client: Client, name: string, partitions = 1) {
    this.#client = client;
    this.name = name;
    this.#partitions = partitions;
  }

  static async create(client: Client, { name = newName(), partitions = 1, configs = {} }: Layout = {}): Promise<Topic> {
    const admin = client.admin();
    const exists = (await admin.listTopics()).includes(name);
    if (!exists) await admin.createTopics([{ name, partitions, configs }]);
    return new Topic(client, name, partitions);
  }

  /** Creates and fills the topic, unless another side has done that. */
  static async filled(client: Client, layout: Layout, content: Content): Promise<Topic> {
    const topic = await Topic.create(client, layout);
    if ((await topic.end()) === 0) await topic.fill(content);
    assert.equal(await topic.end(), content.count);
    return topic;
  }

  async fill({
    count,
    valueAt = (id) => JSON.stringify(order(id)),
    keyAt,
    compression = 'none',
  }: Content): Promise<void> {
    await using producer = this.#client.producer({ key: string(), value: string(), compression });
    for (let index = 0; index < count; index++) {
      const record = { key: keyAt?.(index) ?? null, value: valueAt(index) };
      while (!producer.enqueue(this.name, record)) await producer.ready();
    }
    await producer.flush();
  }

  /** Returns the sum of the partitions' end offsets. */
  async end(): Promise<number> {
    const specs = times(this.#partitions, (partition) => ({ topic: this.name, partition, at: 'latest' as const }));
    const ends = await this.#client.admin().listOffsets(specs);
    return ends.reduce((sum, { offset }) => sum + Number(offset), 0);
  }

  /** Returns the result of the work. @throws unless the topic grows by exactly so many offsets, which may come late */
  async growsBy<T>(offsets: number, work: () => Promise<T>): Promise<T> {
    const expected = (await this.end()) + offsets;
    const result = await work();
    await until(async () => (await this.end()) >= expected);
    assert.equal(await this.end(), expected);
    return result;
  }

  /** Counts the committed records of the topic from now on. It must be empty. */
  follow(): Arrivals {
    const arrivals = new Arrivals();
    const assignments = [{ topic: this.name, from: 'earliest' } as const];
    const count = async (): Promise<void> => {
      for await (const { messages } of this.#client.consumer({ assignments, isolation: 'read-committed' }).batches())
        arrivals.add(messages.length);
    };
    count().catch(fail);
    return arrivals;
  }
}
