/** A queue of release 0.2.0 goes through a rolling upgrade with its old clients. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import * as current from '@moldau/client';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installOld, LEVEL_17_COMMIT } from '../support/old-version.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const PATIENT = { timeout: 60_000 };
const old = await installOld(LEVEL_17_COMMIT);

test('queue upgrade: clients of both versions work throughout, and level 18 stores the declaration', {
  timeout: 3 * START_TIMEOUT_MS,
}, async ({ skip }) => {
  if (old.missing !== undefined) return skip(old.missing);
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const port = await freePort(4);
  /** Node 1 is also the controller. */
  const start = async (id: number, checkout = '') => {
    const settings = {
      ...combined(port, path.join(nodes.root, `node-${id}`)),
      'node.id': String(id),
      'process.roles': id === 1 ? 'broker,controller' : 'broker',
      listeners: `GRPC://127.0.0.1:${port + id}${id === 1 ? `,CONTROLLER://127.0.0.1:${port}` : ''}`,
    };
    const command = nodes.start(`node-${id}`, settings, [], checkout);
    await nodes.untilReady(`node-${id}`, command);
    return command;
  };
  const running = await Promise.all([1, 2, 3].map((id) => start(id, old.folder)));
  const previous: typeof current = await import(
    pathToFileURL(path.join(old.folder, 'packages/libraries/client/src/index.ts')).href
  );
  const ran = new Set<string>();
  const sent = new Set<string>();
  const connect = (library: typeof current, jobs: number) => {
    const client = library.createClient({ bootstrap: [1, 2, 3].map((id) => `127.0.0.1:${port + id}`) });
    onTestFinished(() => client.close({ drain: false }));
    const rules = { partitions: 3, replicationFactor: 3, orderBy: 'key', rateLimit: { jobs, per: '1s' } } as const;
    const declared = library.defineQueue('mails', { value: library.string(), ...rules });
    return { client, declared, queue: client.queue(declared) };
  };
  /** Starts a program, and ends it when it has run some jobs. */
  const deploy = async (library: typeof current, jobs: number): Promise<void> => {
    const { client, declared, queue } = connect(library, jobs);
    await client.worker(declared, {}, ({ value }) => ran.add(value)).ready;
    for (const key of 'abcdef') {
      const id = `job ${sent.size}`;
      sent.add(id);
      await queue.send(id, { key, id });
    }
    await expect.poll(() => ran, PATIENT).toEqual(sent);
    await client.close();
  };
  const { client, queue } = connect(current, 100);
  const admin = client.admin();
  const limit = async () => (await admin.describeQueues(['mails']))[0]?.rateLimit?.jobs;

  await connect(previous, 100).queue.send('reminder', { id: 'reminder', delay: '1d' });
  for (const [index, node] of running.entries()) {
    for (const library of [previous, current]) await deploy(library, 100);
    await expect(queue.job('reminder')).rejects.toMatchObject({ code: 'UNSUPPORTED_VERSION' });
    await node.kill();
    await start(index + 1);
    await until('all are in sync', async () =>
      (await admin.describeTopics([])).every(({ partitions }) =>
        partitions.every(({ isr, replicas }) => isr.length === replicas.length),
      ),
    );
  }
  await admin.updateFeatures('metadata.version', 18);
  await expect
    .poll(() => admin.queueDeclarations(['mails']), PATIENT)
    .toMatchObject([{ orderBy: 'key', deadLetterTopic: 'dlq.mails' }]);
  await deploy(previous, 200);
  expect(await limit()).toBe(200);
  await deploy(current, 300);
  await deploy(previous, 200);
  expect(await limit()).toBe(300);
  expect(await queue.job('reminder')).toMatchObject({ state: 'delayed' });
  await queue.purge();
  expect(await queue.job('reminder')).toMatchObject({ state: 'cancelled' });

  await admin.deleteGroup('mails');
  ran.clear();
  await connect(previous, 200).queue.send('after', { key: 'a' });
  const last = connect(previous, 200);
  last.client.worker(last.declared, {}, ({ value }) => ran.add(value));
  await expect.poll(() => last.queue.counts(), PATIENT).toMatchObject({ waiting: 0, running: 0 });
  expect([...ran]).toEqual(['after']);
});
