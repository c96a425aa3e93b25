/** One program of each kind, written as its guide says, and the input that goes on while it is stopped. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Client, defineQueue, json, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { streams, topic } from '@moldau/streams';
import type { Cluster } from '@moldau/testing';
import { expect } from 'vitest';

export interface Site {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly folder: string;
}

interface Running {
  /** Returns why the program has stopped by itself; undefined if it has not. */
  failure(): Promise<string | undefined>;
  close(): Promise<unknown>;
}

export interface Program {
  /** Gives the program its input of this day. */
  feed(day: number): Promise<unknown>;
  start(): Promise<Running>;
  results(): Promise<unknown>;
  /** Returns the right results after the input of all days up to this one. */
  expected(day: number): unknown;
}

const FOR_EVER = { 'retention.ms': '-1' };

export async function consumerLoop(site: Site): Promise<Program> {
  const handled: unknown[] = [];
  return {
    ...(await orders(site, 'looped')),
    results: async () => [...handled],
    async start() {
      const consumer = site.client.consumer({ group: 'looping', topics: ['looped'], value: string() });
      const loop = async (): Promise<void> => {
        for await (const { value } of consumer) handled.push(value);
      };
      return running(loop(), () => consumer.close());
    },
  };
}

export async function consumerRun(site: Site): Promise<Program> {
  const handled: unknown[] = [];
  return {
    ...(await orders(site, 'billed')),
    results: async () => [...handled],
    async start() {
      const consumer = site.client.consumer({ group: 'billing', topics: ['billed'], value: string() });
      return running(
        consumer.run(({ value }) => void handled.push(value)),
        () => consumer.close(),
      );
    },
  };
}

export async function exactlyOnceRun(site: Site): Promise<Program> {
  const { cluster, client } = site;
  await cluster.createTopic('invoices', { partitions: 1, configs: FOR_EVER });
  return {
    ...(await orders(site, 'invoiced')),
    results: () => valuesOf(client, 'invoices'),
    async start() {
      const producer = client.producer({ transactionalId: 'invoicing-1', value: string() });
      const consumer = client.consumer({
        group: 'invoicing',
        topics: ['invoiced'],
        value: string(),
        autoCommit: false,
      });
      const run = consumer.run(async ({ value }, transaction) => void (await transaction.send('invoices', { value })), {
        delivery: 'exactly-once',
        producer,
      });
      return running(run, async () => {
        await consumer.close();
        await producer.close();
      });
    },
  };
}

/** Keeps the rows of a compacted topic, in which a discount is deleted on the first day of the stop. */
export async function tableReader({ cluster, client }: Site): Promise<Program> {
  await cluster.createTopic('prices', { partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  const producer = client.producer({ key: string(), value: string() });
  const rows = new Map<string | null, string>();
  return {
    async feed(day) {
      if (day <= 1) await producer.send('prices', { key: 'discount', value: day === 0 ? 'half' : null });
      await producer.send('prices', { key: 'tea', value: String(day) });
    },
    expected: (day) => ({ ...(day === 0 && { discount: 'half' }), tea: String(day) }),
    results: async () => Object.fromEntries(rows),
    async start() {
      const consumer = client.consumer({ group: 'pricing', topics: ['prices'], key: string(), value: string() });
      const run = consumer.run(({ key, value }) => void (value === null ? rows.delete(key) : rows.set(key, value)));
      return running(run, () => consumer.close());
    },
  };
}

export async function topicWorker(site: Site): Promise<Program> {
  const input = await orders(site, 'shipped');
  const ran: string[] = [];
  return {
    feed: input.feed,
    expected: (day) => input.expected(day).toSorted(),
    results: async () => ran.toSorted(),
    async start() {
      const options = { group: 'shipping', value: string() };
      const worker = site.client.worker('shipped', options, ({ value }) => void ran.push(String(value)));
      return running(worker.closed, () => worker.close());
    },
  };
}

/** Has a job for each day, jobs that are due during and after the stop, and one that fails before it. */
export async function declaredQueue({ client }: Site): Promise<Program> {
  const mails = defineQueue('mails', { value: string(), retries: 0 });
  const queue = client.queue(mails);
  const delays = [5, 30, 50];
  const ran: string[] = [];
  return {
    async feed(day) {
      await queue.send(`order ${day}`);
      if (day > 0) return;
      await queue.send('nobody');
      for (const days of delays) await queue.send(`after ${days} days`, { delay: `${days}d` });
    },
    expected(day) {
      const due = delays.filter((days) => days <= day).map((days) => `after ${days} days`);
      return { ran: [...ordersUntil(day), ...due].toSorted(), letters: ['nobody'] };
    },
    results: async () => ({ ran: ran.toSorted(), letters: await valuesOf(client, 'dlq.mails') }),
    async start() {
      const worker = client.worker(mails, {}, ({ value }) => {
        if (value === 'nobody') throw new Error('not an address');
        ran.push(value);
      });
      return running(worker.closed, () => worker.close());
    },
  };
}

/** Counts a cent for each day. */
export async function streamApplication({ cluster, client }: Site): Promise<Program> {
  await cluster.createTopic('purchases', { partitions: 1 });
  await cluster.createTopic('spending', { partitions: 1, configs: FOR_EVER });
  const producer = client.producer({ key: string(), value: json<number>() });
  return {
    feed: () => producer.send('purchases', { key: 'ann', value: 1 }),
    expected: (day) => String(day + 1),
    results: async () => (await valuesOf(client, 'spending')).at(-1),
    async start() {
      const builder = streams();
      builder
        .stream(topic('purchases', string(), json<number>()))
        .groupByKey()
        .aggregate({ store: 'cents', value: json<number>(), initial: () => 0, add: (total, cents) => total + cents })
        .to(topic('spending', string(), json<number>()));
      const started = builder.run({ applicationId: 'spending-app', client });
      return running(
        started.then((app) => app.closed),
        async () => (await started).close(),
      );
    },
  };
}

export async function sinkConnector(site: Site): Promise<Program> {
  const file = join(site.folder, 'out.txt');
  await appendFile(file, '');
  return {
    ...(await orders(site, 'filed')),
    results: async () => (await readFile(file, 'utf8')).split('\n').slice(0, -1),
    start: () => connector(site, 'sink', { 'connector.class': 'FileSink', topics: 'filed', file }),
  };
}

export async function sourceConnector(site: Site): Promise<Program> {
  const file = join(site.folder, 'in.txt');
  await site.cluster.createTopic('lines', { partitions: 1, configs: FOR_EVER });
  return {
    feed: (day) => appendFile(file, `order ${day}\n`),
    expected: ordersUntil,
    results: () => valuesOf(site.client, 'lines'),
    start: () => connector(site, 'source', { 'connector.class': 'FileSource', topic: 'lines', file }),
  };
}

/** Starts a worker of Connect that has only this connector. */
async function connector({ cluster, folder }: Site, name: string, config: object): Promise<Running> {
  const worker = await startWorker({
    client: { bootstrap: cluster.bootstrap },
    groupId: name,
    listen: '127.0.0.1:0',
    logLevel: 'error',
    plugins: [CONNECTORS_ENTRY_FILE],
    directories: [folder],
  });
  const url = `${worker.url}/connectors/${name}`;
  const body = JSON.stringify({ ...config, 'value.converter': 'StringConverter' });
  const put = await fetch(`${url}/config`, { method: 'PUT', headers: { 'content-type': 'application/json' }, body });
  expect(put.ok, await put.text()).toBe(true);
  return {
    async failure() {
      const status = await (await fetch(`${url}/status`)).text();
      return status.includes('"FAILED"') ? status : undefined;
    },
    close: () => worker.close(),
  };
}

/** Creates a topic with the default configs that gets an order each day. */
async function orders({ cluster, client }: Site, name: string) {
  await cluster.createTopic(name, { partitions: 1 });
  const producer = client.producer({ value: string() });
  return { feed: (day: number) => producer.send(name, { value: `order ${day}` }), expected: ordersUntil };
}

function ordersUntil(lastDay: number): string[] {
  return Array.from({ length: lastDay + 1 }, (_, day) => `order ${day}`);
}

function running(ended: Promise<unknown>, close: () => Promise<unknown>): Running {
  let failure: string | undefined;
  const settled = ended.catch((error: unknown) => {
    failure = String(error);
  });
  return {
    failure: async () => failure,
    async close() {
      if (failure === undefined) await close();
      await settled;
    },
  };
}

async function valuesOf(client: Client, name: string): Promise<unknown[]> {
  const values: unknown[] = [];
  const assignments = [{ topic: name, from: 'earliest' as const }];
  for await (const { value } of client.consumer({ assignments, until: 'end', value: string() })) values.push(value);
  return values;
}
