import path from 'node:path';
import process from 'node:process';
import { type Client, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { expect, vi } from 'vitest';
import { type ConnectWorker, startWorker, type WorkerOptions } from '../../src/index.ts';

// As under the command line. Each thread would otherwise strip the types of all sources again.
process.env['NODE_COMPILE_CACHE'] ??= path.join(import.meta.dirname, '../../../../../node_modules/.cache/node-compile');

/** Threads start slowly on a busy machine. */
const WAIT = { timeout: 50_000, interval: 50 };
const events: { readonly connector: string; readonly event: string }[] = [];
const channel = new BroadcastChannel('connectors');
channel.onmessage = ({ data }) => events.push(data);
channel.unref();

export function eventually<T>(check: () => T | Promise<T>): Promise<T> {
  return vi.waitFor(check, WAIT);
}

/** Returns what the tasks of a connector in this process have told. */
export function told(connector: string): string[] {
  return events.filter((each) => each.connector === connector).map(({ event }) => event);
}

interface TaskStatus {
  readonly id: number;
  readonly state: string;
  readonly worker_id: string;
  readonly trace?: string;
}

/** A worker with the connectors of plugins.ts, and calls of its REST API. */
export class TestWorker implements AsyncDisposable {
  readonly worker: ConnectWorker;
  readonly log: readonly string[];
  /** The header Authorization of all calls. */
  authorization: string | undefined;

  static async start(bootstrap: readonly string[], options: Partial<WorkerOptions> = {}): Promise<TestWorker> {
    const log: string[] = [];
    const worker = await startWorker({
      client: { bootstrap, logger: pinoLogger({ level: 'debug', write: (line) => log.push(line) }) },
      plugins: [new URL('./plugins.ts', import.meta.url)],
      listen: '127.0.0.1:0',
      connectorDefaults: { 'key.converter': 'StringConverter', 'value.converter': 'StringConverter' },
      ...options,
    });
    return new TestWorker(worker, log);
  }

  constructor(worker: ConnectWorker, log: readonly string[]) {
    this.worker = worker;
    this.log = log;
  }

  get id(): string {
    return new URL(this.worker.url).host;
  }

  async call(method: string, route: string, body?: unknown) {
    const { authorization } = this;
    const headers = { 'content-type': 'application/json', ...(authorization !== undefined && { authorization }) };
    const json = body === undefined ? {} : { body: JSON.stringify(body) };
    const response = await fetch(this.worker.url + route, { method, headers, ...json });
    const text = await response.text();
    return { status: response.status, body: text === '' || route === '/metrics' ? text : JSON.parse(text) };
  }

  async get(route: string) {
    return (await this.call('GET', route)).body;
  }

  async put(name: string, config: object): Promise<void> {
    const { body } = await this.call('PUT', `/connectors/${name}/config`, config);
    expect(body).toMatchObject({ name });
  }

  /** Waits until the tasks have these states. */
  tasks(name: string, ...states: string[]): Promise<TaskStatus[]> {
    return eventually(async () => {
      const tasks: TaskStatus[] = (await this.get(`/connectors/${name}/status`)).tasks;
      expect(tasks).toMatchObject(states.map((state) => ({ state })));
      return tasks;
    });
  }

  /** Waits until the connector has these offsets, in the order of their partitions. */
  offsets(name: string, ...expected: object[]): Promise<void> {
    return eventually(async () => {
      const offsets: { offset: object }[] = (await this.get(`/connectors/${name}/offsets`)).offsets;
      const sorted = offsets.toSorted((left, right) => (JSON.stringify(left) < JSON.stringify(right) ? -1 : 1));
      expect(sorted.map(({ offset }) => offset)).toEqual(expected);
    });
  }

  async metric(name: string, connector: string): Promise<number> {
    const start = `moldau_connect_task_${name}{connector="${connector}",task="0"} `;
    const text: string = await this.get('/metrics');
    return Number(text.split(start)[1]?.split('\n')[0]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.worker.close();
  }
}

/** Returns the committed records of a topic, up to a mark that it appends to each partition. */
export async function readAll(client: Client, topic: string) {
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    key: string(),
    value: string(),
  });
  await using producer = client.producer({ key: string(), value: string() });
  await consumer.start();
  const mark = `mark ${crypto.randomUUID()}`;
  let open = consumer.assignments().length;
  await Promise.all(
    consumer.assignments().map(({ partition }) => producer.send(topic, { partition, key: mark, value: '' })),
  );
  const records: { value: string | null; headers: Record<string, string> }[] = [];
  for await (const { key, value, headers } of consumer) {
    if (key === mark && --open === 0) break;
    const named = headers.map((header) => [header.name, Buffer.from(header.value ?? []).toString()]);
    if (!key?.startsWith('mark ')) records.push({ value, headers: Object.fromEntries(named) });
  }
  return records;
}

/** Checks that a topic has each record of the source Numbers once. */
export async function expectNumbers(client: Client, topic: string, { parts = 1, count = 10 } = {}): Promise<void> {
  const expected = Array.from({ length: parts * count }, (_, index) => `${index % parts}:${Math.floor(index / parts)}`);
  expect((await readAll(client, topic)).map(({ value }) => value).sort()).toEqual(expected.sort());
}

export async function write(client: Client, topic: string, ...values: string[]): Promise<void> {
  await client.admin().createTopics([{ name: topic, partitions: 1 }]);
  await using producer = client.producer({ value: string() });
  await Promise.all(values.map((value) => producer.send(topic, { value })));
}
