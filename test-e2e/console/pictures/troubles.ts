/** Five troubles, and the way from the first screen of the console to the cause of each. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { bytes, type Client, json, string } from '@moldau/client';
import type { Locator, Page } from 'playwright-core';
import { until } from '../../support/until.ts';

/** A cluster of three brokers, of which the first has a small disk. */
export interface Scene {
  readonly client: Client;
  /** The Connect workers, as the console serves them. */
  readonly workersUrl: string;
  /** `series.step.ms` */
  readonly stepMs: number;
  killBroker(id: number): Promise<void>;
}

export interface Trouble {
  readonly name: string;
  /** Resolves when the trouble has begun. `cure` gets what ends it. */
  stage(scene: Scene, cure: AsyncDisposableStack): Promise<void>;
  /** What its entry on the first screen says. */
  readonly entry: RegExp;
  /** The link in that entry, and the cause on the page that it opens. */
  readonly link: string;
  readonly cause: string | RegExp;
}

/** The disk loses so many blocks in each step, and so lasts for about 60 steps. */
const BLOCK_BYTES = 512 * 1024;
const BLOCKS_PER_STEP = 16;
const FILLING_STEPS_MAX = 40;

export const STUCK_CONSUMER: Trouble = {
  name: 'stuck-consumer',
  entry: /Group invoicing stands still.*partition invoices\/0, and does not get past offset 41/,
  link: 'Show the record',
  cause: 'Download record',
  async stage({ client }, cure) {
    await client.admin().createTopics([{ name: 'invoices', partitions: 1 }]);
    const value = json<{ invoice: number; total: number | string }>();
    await using producer = client.producer({ value });
    const send = (invoice: number) =>
      producer.send('invoices', { value: { invoice, total: invoice === 41 ? '12,50' : 12.5 } });
    await Promise.all(Array.from({ length: 260 }, (_, invoice) => send(invoice)));
    const [stuck, mended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const consumer = client.consumer({
      group: 'invoicing',
      topics: ['invoices'],
      value,
      autoCommitIntervalMs: 200,
    });
    const running = consumer.run(async (message) => {
      if (typeof message.value?.total === 'number') return;
      stuck.resolve();
      await mended.promise;
    });
    cure.defer(async () => {
      mended.resolve();
      await until(
        'the group has caught up',
        async () => (await client.admin().describeGroup('invoicing')).partitions[0]?.lag === 0n,
      );
      await Promise.all([consumer.close(), running]);
    });
    await Promise.race([stuck.promise, running]);
  },
};

const POISON_JOB: Trouble = {
  name: 'poison-job',
  entry: /Queue mailers has given up 1 job/,
  link: 'Open the queue',
  cause: /the address has no domain/,
  async stage({ client, stepMs }, cure) {
    await client.admin().createTopics([{ name: 'mails', partitions: 1 }]);
    cure.defer(() => client.admin().deleteTopics(['mails']));
    const value = json<{ to: string }>();
    const options = { group: 'mailers', value, deadLetterTopic: 'dlq.mails', backoff: { firstMs: stepMs / 10 } };
    const worker = client.worker('mails', options, (job) => {
      if (!job.value?.to.includes('@')) throw new Error('the address has no domain');
    });
    await cure.use(worker).ready;
    await using producer = client.producer({ value });
    for (const to of ['ada@example.org', 'grace', 'leslie@example.org'])
      await producer.send('mails', { value: { to } });
  },
};

export const FAILED_CONNECTOR: Trouble = {
  name: 'failed-connector',
  entry: /Connector refunds-archive has failed.*Why.*JSON/,
  link: 'Open the connector',
  cause: 'Error of task',
  async stage({ client, workersUrl }, cure) {
    await client.admin().createTopics([{ name: 'refunds', partitions: 1 }]);
    await using producer = client.producer({ value: string() });
    await producer.send('refunds', { value: '<refund id="7"/>' });
    cure.defer(() => client.admin().deleteTopics(['refunds']));
    cure.defer(await addArchive(workersUrl, 'refunds'));
  },
};

export const FILLING_DISK: Trouble = {
  name: 'filling-disk',
  entry: /The disk of broker 1 will be full in about.*Topic debug-logs takes/,
  link: 'Show the retention',
  cause: 'retention.ms',
  async stage({ client, stepMs }, cure) {
    const assignments = [{ partition: 0, brokerIds: [1] }];
    await client.admin().createTopics([{ name: 'debug-logs', assignments, configs: { 'retention.ms': '-1' } }]);
    let left = FILLING_STEPS_MAX * BLOCKS_PER_STEP;
    const fill = async (): Promise<void> => {
      await using producer = client.producer({ value: bytes() });
      const value = randomBytes(BLOCK_BYTES);
      while (left-- > 0) await Promise.all([producer.send('debug-logs', { value }), sleep(stepMs / BLOCKS_PER_STEP)]);
    };
    const filling = fill();
    cure.defer(async () => {
      left = 0;
      await filling;
      await client.admin().deleteTopics(['debug-logs']);
    });
  },
};

export const DEAD_BROKER: Trouble = {
  name: 'dead-broker',
  entry: /Broker 3 is down.*Why(Its address refuses|No heartbeat)/,
  link: 'Timeline',
  cause: /^Broker 3 was fenced/,
  stage: (scene) => scene.killBroker(3),
};

/** All but the dead broker, which stays dead. */
export const CURABLE: readonly Trouble[] = [FAILED_CONNECTOR, POISON_JOB, FILLING_DISK, STUCK_CONSUMER];

export function entryOf(page: Page, { entry }: Trouble): Locator {
  return page.getByRole('list', { name: 'What is wrong' }).getByRole('listitem').filter({ hasText: entry });
}

/** Makes the one click from the first screen, and waits for the cause. */
export async function goToCause(page: Page, trouble: Trouble): Promise<void> {
  await entryOf(page, trouble).getByRole('link', { name: trouble.link }).click();
  await page.getByRole('heading', { name: 'Overview' }).waitFor({ state: 'detached' });
  await page.getByText(trouble.cause).filter({ visible: true }).first().waitFor();
}

/** Creates a sink of the topic, which fails at a record that is not JSON. Returns the function that deletes it. */
export async function addArchive(workersUrl: string, topic: string): Promise<() => Promise<void>> {
  const ask = async (method: string, path: string, body: string | null): Promise<void> => {
    const headers = { 'content-type': 'application/json', 'x-csrf-token': 'none' };
    const response = await fetch(`${workersUrl}/connectors/${topic}-archive${path}`, { method, headers, body });
    if (!response.ok) throw new Error(`the connector was rejected: ${await response.text()}`);
  };
  await ask(
    'PUT',
    '/config',
    JSON.stringify({ 'connector.class': 'SqlSink', topics: topic, 'connection.url': `sqlite:${topic}.db` }),
  );
  return () => ask('DELETE', '', null);
}
