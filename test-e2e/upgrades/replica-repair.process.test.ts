/** Replicas that came to differ under release 0.2.0 are upgraded, compared and repaired, as in the guide. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createClient, string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test, vi } from 'vitest';
import { outputDifference } from '../manual/page-output.ts';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installOld, LEVEL_17_COMMIT } from '../support/old-version.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const GUIDE = readFileSync(path.join(import.meta.dirname, '../../docs/guide/repair-replicas.md'), 'utf8');
const CODECS = { key: string(), value: string() };
const CONFIGS = {
  'cleanup.policy': 'compact',
  'segment.ms': '1',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '0',
};
const old = await installOld(LEVEL_17_COMMIT);

test('replica repair: a leader that has missed an abort and a deletion gets the right table', {
  timeout: 2 * START_TIMEOUT_MS,
}, async ({ skip }) => {
  if (old.missing !== undefined) return skip(old.missing);
  for (const name of ['MOLDAU_CONFIG_DIR', 'MOLDAU_PROFILE']) vi.stubEnv(name, undefined);
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const port = await freePort(4);
  const bootstrap = [`127.0.0.1:${port + 1}`];
  /** Node 1 is also the controller. */
  const start = async (id: number, checkout = '') => {
    const command = nodes.start(
      `node-${id}`,
      {
        ...combined(port, path.join(nodes.root, `node-${id}`)),
        'node.id': String(id),
        'process.roles': id === 1 ? 'broker,controller' : 'broker',
        listeners: `GRPC://127.0.0.1:${port + id}${id === 1 ? `,CONTROLLER://127.0.0.1:${port}` : ''}`,
        'log.cleaner.backoff.ms': '50',
        'transaction.state.log.num.partitions': '1',
      },
      [],
      checkout,
    );
    await nodes.untilReady(`node-${id}`, command);
    return command;
  };
  // Compaction waits for checkpoints, which no setting makes more frequent than every 30 s.
  const defaults = pathToFileURL(path.join(old.folder, 'packages/cluster/log/src/log-config.ts'));
  const preload = `(await import("${defaults}")).LOG_DIRECTORY_CONFIG_DEFAULT.checkpointMs = 200`;
  vi.stubEnv('NODE_OPTIONS', `--import=data:text/javascript,${encodeURIComponent(preload)}`);
  const [first, second, away] = await Promise.all([start(1, old.folder), start(2, old.folder), start(3, old.folder)]);
  vi.stubEnv('NODE_OPTIONS', undefined);
  const client = createClient({ bootstrap });
  onTestFinished(() => client.close({ drain: false }));
  const admin = client.admin();
  const state = async () => (await admin.describeTopics(['accounts']))[0]?.partitions[0];
  const untilInSync = () => until('all are in sync', async () => (await state())?.isr.length === 3);
  const table = async () => {
    const values = new Map<string | null, string | null>();
    for await (const { key, value } of client.consumer({
      assignments: [{ topic: 'accounts', from: 'earliest' }],
      until: 'end',
      ...CODECS,
    }))
      if (key !== 'filler') values.set(key, value);
    return Object.fromEntries(values);
  };

  await admin.createTopics([
    { name: 'accounts', assignments: [{ partition: 0, brokerIds: [3, 1, 2] }], configs: CONFIGS },
  ]);
  const producer = client.producer(CODECS);
  for (const key of ['ann', 'bob']) await producer.send('accounts', { key, value: '100' });
  const bank = client.producer({ ...CODECS, transactionalId: 'bank' });
  const aborted = bank.transaction(async (transaction) => {
    await transaction.send('accounts', { key: 'ann', value: 'aborted' });
    await untilInSync();
    await away.kill();
    // The marker would stay if it were the first batch of the new leader.
    await producer.send('accounts', { key: 'filler', value: '' });
    throw new Error('abort');
  });
  await expect(aborted).rejects.toThrow('abort');
  const fill = () => bank.transaction((each) => each.send('accounts', { key: 'filler', value: 'x'.repeat(70_000) }));
  await fill();
  // The second tombstone expires after the abort marker.
  for (const key of ['bob', 'nobody']) {
    await producer.send('accounts', { key, value: null });
    await until('the tombstone has expired', () => fill().then(async () => !(key in (await table()))), { pollMs: 200 });
  }
  const returned = await start(3, old.folder);
  await untilInSync();
  await Promise.all([first, second, returned].map((node) => node.kill()));
  await Promise.all([1, 2, 3].map((id) => start(id)));
  await untilInSync();
  const replica = (line: string) => moldau(['-b', bootstrap.join(), 'replica', ...line.split(' ')]);
  await admin.electLeaders('all');
  expect(await table()).toEqual({ ann: 'aborted', bob: '100' });

  const steps = [...GUIDE.matchAll(/```sh\nnpx moldau replica (.*)\n```\n\n```text\n([^`]*)```/g)];
  const codes: number[] = [];
  for (const [, line, page = ''] of steps) {
    const { code, out, err } = await replica(`${line} --yes`);
    const printed = err + out;
    expect
      .soft(
        outputDifference(
          { page, printed },
          { columns: ['END'], isAnyOrder: true, lines: [/has copied up to|^accounts\/0$/] },
        ),
        printed,
      )
      .toBeUndefined();
    codes.push(code);
  }
  expect(codes).toEqual([3, 0]);
  await admin.electLeaders('all');
  expect((await state())?.leaderId).toBe(3);
  expect(await table()).toEqual({ ann: '100' });
});
