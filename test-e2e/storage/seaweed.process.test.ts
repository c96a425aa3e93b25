/** Tiered storage with real processes, on SeaweedFS. */
import { execFile } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { SEAWEED, seaweedBucket, startSeaweed } from '@moldau/bench';
import { string } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { openS3ObjectStore } from '@moldau/s3';
import { objectStoreSuite } from '@moldau/sim-host/suites';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { installKcat, kcatIn } from '../interop/install.ts';
import { installConda } from '../support/conda.ts';
import { required } from '../support/installed.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { startRelay } from '../support/relay.ts';
import { untilSeaweedTakesObjects } from '../support/seaweed.ts';
import { TestCluster, valuesOf } from '../support/test-cluster.ts';
import { sampled } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { loseAndRestore } from './lost-cluster.ts';

const [seaweed, kcat] = await Promise.all([installConda(SEAWEED.name, SEAWEED.packages), installKcat()]);
const ENDPOINT = 'remote.log.storage.s3.endpoint';
const KEY_SECRET = 'remote.log.storage.s3.secret.access.key';
const TOPIC = 'orders';

describe.skipIf((seaweed.missing ?? kcat.missing) !== undefined)('tiered storage on SeaweedFS', () => {
  let port: number;
  let bucket: Record<string, string>;
  let stores = 0;

  beforeAll(async () => {
    const server = await startSeaweed(required(seaweed));
    port = server.port;
    bucket = await seaweedBucket(port, 'history');
    return server.stop;
  });

  // These come first, because they need not wait until SeaweedFS takes objects.
  const wrongSettings = [
    ['remote.log.storage.url', 's3://histroy', 'The bucket does not exist.'],
    ['remote.log.storage.s3.access.key.id', 'hush', 'The object store does not know the access key.'],
    [KEY_SECRET, 'hush', 'The secret of the access key is wrong.'],
  ] as const;
  test.each(sampled(wrongSettings.toReversed(), 1))('a wrong %s ends the first start', async (name, value, words) => {
    const nodes = new LoneNodes();
    onTestFinished(() => nodes.close());
    const node = nodes.start('a', {
      ...combined(await freePort(), path.join(nodes.root, 'a')),
      ...bucket,
      [name]: value,
    });
    expect(await node.ended).toBe(1);
    expect(node.err.trimEnd().split('\n').at(-1)).toContain(words);
    expect(node.err).not.toContain('hush');
  });

  describe('once it takes objects', () => {
    beforeAll(() => untilSeaweedTakesObjects(port, 'history'));

    objectStoreSuite('S3 store', async () => {
      const credentials = { source: { accessKeyId: 'key', secretAccessKey: 'secret' } };
      const place = { name: 'history', region: 'us-east-1', url: `http://127.0.0.1:${port}`, isPathStyle: true };
      const store = await openS3ObjectStore({ ...place, credentials, timeoutMs: 60_000 }, `suite/n=${stores++}/`);
      return { store, run: (body) => body(), end: () => Promise.resolve() };
    });

    test('kcat reads evicted records after kill -9, an outage and a lost disk', async () => {
      await using relay = await startRelay(port);
      const quick = {
        'remote.log.manager.task.interval.ms': '200',
        'log.retention.check.interval.ms': '200',
        'transaction.state.log.num.partitions': '1',
      };
      const settings = new Map(Object.entries({ ...bucket, ...quick, [ENDPOINT]: `http://${relay.address}` }));
      const cluster = await TestCluster.start({ brokers: 3, settings });
      onTestFinished(() => cluster.close());
      const { local, client } = cluster;
      const admin = client.admin();
      await admin.createTopics([
        { name: TOPIC, partitions: 1, configs: { 'remote.storage.enable': 'true', 'local.retention.ms': '1' } },
      ]);
      await using producer = client.producer({ transactionalId: 'shop', value: string() });
      const sent: string[] = [];
      const write = async (step: string): Promise<void> => {
        const [aborted, committed] = [valuesOf(`aborted-${step}`, 200), valuesOf(step, 1000)];
        for (const values of [aborted, committed]) {
          const ending = producer.transaction(async (transaction) => {
            await Promise.all(values.map((value) => transaction.send(TOPIC, { value: value.padEnd(4000) })));
            if (values === aborted) throw new Error('on purpose');
          });
          await (values === aborted ? expect(ending).rejects.toThrow('on purpose') : ending);
          sent.push(...values);
        }
      };
      const committed = (): string[] => sent.filter((value) => !value.startsWith('aborted'));
      const stored = async () => (await admin.describeStorage()).topics[0]?.partitions[0];
      const untilPast = (offset: 'uploadedEndOffset' | 'localStartOffset'): Promise<void> =>
        until(`${offset} is past all records`, async () => {
          const now = await stored();
          return now !== undefined && now.endOffset > sent.length && now[offset] === now.endOffset;
        });
      const hasOutage = async (): Promise<boolean> =>
        (await admin.diagnose()).problems.some(({ kind }) => kind === 'storage-unavailable');
      const restart = async (id: number, { losesDisk = false } = {}): Promise<void> => {
        await local.kill(`${id}`);
        if (losesDisk) rmSync(local.node(`${id}`).plan.directory, { recursive: true });
        local.start(`${id}`);
        await local.untilReady();
        await cluster.untilInSync(TOPIC, [1, 2, 3]);
      };
      const first = Number((await cluster.partition(TOPIC))?.replicas[0]);

      await write('early');
      await untilPast('localStartOffset');
      const middleMs = Date.now();
      await write('middle');

      // The bucket goes away right after a write. Then the leader dies, and starts without it.
      await relay.cut();
      await restart(first);
      const waiting = read(local.kafkaBootstrap, 'read_committed');
      await write('outage');
      await until('a problem names the outage', hasOutage);
      expect((await stored())?.localStartOffset).toBeLessThan(2500);
      await relay.mend();
      expect(await waiting).toEqual(committed());
      await untilPast('uploadedEndOffset');
      await until('the problem has ended', async () => !(await hasOutage()));

      // A replica that never had the records serves them.
      await restart(first, { losesDisk: true });
      expect(await cluster.run(['leader', 'elect', TOPIC])).toMatchObject({ code: 0 });
      await untilPast('localStartOffset');
      await write('late');
      expect((await cluster.partition(TOPIC))?.leaderId).toBe(first);
      expect(await read(local.kafkaBootstrap, 'read_uncommitted')).toEqual(sent);
      expect(await read(local.kafkaBootstrap, 'read_committed')).toEqual(committed());
      expect(await read(local.kafkaBootstrap, 'read_committed', `s@${middleMs}`)).toEqual(committed().slice(1000));

      // A key that has expired keeps no broker down.
      settings.set(KEY_SECRET, 'expired');
      await restart(first);
    });

    test('a cluster that has lost all its disks comes back with whole transfers, its services and its users', () =>
      loseAndRestore(bucket, kcatIn(required(kcat))));
  });
});

async function read(bootstrap: readonly string[], isolation: string, from = 'beginning'): Promise<string[]> {
  const { program, env } = kcatIn(required(kcat));
  const settings = [`isolation.level=${isolation}`, 'auto.offset.reset=error', 'check.crcs=true'];
  const argv = ['-CeqE', '-b', bootstrap.join(), '-t', TOPIC, '-o', from, ...settings.flatMap((each) => ['-X', each])];
  const { stdout } = await promisify(execFile)(program, argv, { env, maxBuffer: 2 ** 26, timeout: 60_000 });
  return stdout.trim().split(/\s+/);
}
