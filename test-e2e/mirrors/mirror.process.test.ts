import { appendFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { CommandProcess, moldau } from '../support/command.ts';
import { type LockedCluster, startLockedCluster } from '../support/locked-cluster.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

// East has TLS, logins and ACLs. Its user `mirror` has only the rights that docs/reference/mirrors.md names.

let east: LockedCluster;
let west: TestCluster;

beforeAll(async () => {
  [east, west] = await Promise.all([startLockedCluster(), TestCluster.start()]);
}, START_TIMEOUT_MS);
afterAll(() => Promise.all([east.close(), west.close()]));

function onEast(argv: readonly string[], stdin = ''): ReturnType<typeof moldau> {
  const config = path.join(east.directory, 'users/admin/client.properties');
  return moldau(['-b', east.local.bootstrap.join(), '--command-config', config, ...argv], { stdin });
}

/** Returns the options that name east as the source. */
async function sourceUser(): Promise<readonly string[]> {
  await using client = createClient({ bootstrap: east.local.bootstrap, tls: east.tls('admin') });
  await client.admin().setPassword({ name: 'mirror', password: 'secret-of-east' });
  const rights = [
    ['read', 'topic', '*'],
    ['describe-configs', 'topic', '*'],
    ['describe', 'group', '*'],
  ] as const;
  await client.admin().createAcls(
    rights.map(([operation, resourceType, resourceName]) => ({
      principal: 'User:mirror',
      operation,
      resourceType,
      resourceName,
    })),
  );
  const file = path.join(west.data, 'east.properties');
  const lines = [
    `bootstrap.servers=${east.local.kafkaBootstrap.join()}`,
    'security.protocol=SASL_SSL',
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${path.join(east.directory, 'ca.pem')}`,
    'sasl.mechanism=SCRAM-SHA-256',
    'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="mirror" password="secret-of-east";',
  ];
  writeFileSync(file, lines.join('\n'));
  return ['--source-config', file];
}

test('mirror command: creates, copies, reports, drills, fails over and fails back', async () => {
  const source = await sourceUser();
  await onEast(['topic', 'create', 'orders']);
  await onEast(['produce', 'orders', '-p', '0'], 'a\nb\nc\n');
  await onEast(['consume', 'orders', '-g', 'billing', '-n', '2']);
  const create = ['mirror', 'create', 'dr', '--topics', 'orders*', '--no-acls'];
  expect(await west.run(create)).toMatchObject({ code: 2, err: expect.stringContaining('the source is missing') });
  expect(await west.run([...create, ...source, '--throttle', 'fast'])).toMatchObject({ code: 2 });
  expect(await west.run([...create, ...source, '--dry-run'])).toMatchObject({ code: 0 });
  expect(await west.ask(['mirror', 'list'])).toMatchObject({ items: [] });
  expect(await west.ask([...create, ...source])).toMatchObject({ code: 0, items: [{ topic: 'orders' }] });
  expect(await west.run(['mirror', 'status', 'dr'])).toMatchObject({
    code: 3,
    err: expect.stringContaining('no copier'),
  });

  const run = ['-b', west.local.bootstrap.join(), 'mirror', 'run', 'dr', '--admin-listener', '127.0.0.1:0'];
  const renewed = new CommandProcess([...run, ...source, '--exit-on-renewal']);
  onTestFinished(() => renewed.kill());
  await renewed.untilSaid(/the mirror has a new state/);
  appendFileSync(source.at(-1) ?? '', '\n');
  await renewed.untilSaid(/a certificate file has changed/);
  expect(await renewed.ended).toBe(0);

  const copier = new CommandProcess([...run, ...source]);
  onTestFinished(() => copier.kill());
  await copier.untilSaid(/admin port is open/);
  await until('the offsets of the group are copied', async () => {
    const { items } = await west.ask(['group', 'describe', 'billing']);
    return items.some(({ committedOffset }) => committedOffset === 2);
  });
  expect(await west.read('orders')).toEqual(['a', 'b', 'c']);
  await until('the copy is reported', async () => {
    const { code, items } = await west.ask(['mirror', 'status', 'dr', '--partitions']);
    return code === 0 && items[0]?.['endOffset'] === 3;
  });
  const admin = /"address":"([^"]+)","event":"admin port/.exec(copier.err)?.[1];
  expect((await fetch(`http://${admin}/livez`)).status).toBe(200);
  // The first copier may have done all the work, before this one has looked at the partition.
  await until('the copier reports no lag', async () => {
    const metrics = await (await fetch(`http://${admin}/metrics`)).text();
    return metrics.includes('moldau_mirror_lag_records{mirror="dr",topic="orders",partition="0"} 0');
  });
  await expect
    .poll(async () => (await west.client.admin().describeReports()).reports, { timeout: 30_000 })
    .toMatchObject([{ kind: 'mirror', name: 'dr', writes: ['orders'], lag: 0, tasks: [{ state: 'running' }] }]);
  expect(await west.run(['produce', 'orders'], 'x\n')).toMatchObject({
    code: 1,
    err: expect.stringContaining('read-only mirror'),
  });
  expect((await west.run(['consume', '__mirrors', '--until-end'])).out).not.toContain('secret-of-east');

  expect(await west.ask(['mirror', 'throttle', 'dr', '2MB'])).toMatchObject({ items: [{ bytesPerSecondMax: 2e6 }] });
  expect(await west.ask(['mirror', 'pause', 'dr'])).toMatchObject({ items: [{ state: 'paused' }] });
  await copier.untilSaid(/"state":"paused"/);
  await onEast(['produce', 'orders', '-p', '0'], 'd\n');
  expect((await west.ask(['mirror', 'drill', 'dr', ...source])).items[0]).toMatchObject({
    endOffset: 3,
    missingRecords: 1,
  });
  await west.run(['mirror', 'resume', 'dr']);

  expect(await west.run(['mirror', 'failover', 'dr', ...source])).toMatchObject({ code: 2 });
  // This user may not change configs there.
  expect(await west.run(['mirror', 'failover', 'dr', '-y', ...source])).toMatchObject({
    code: 1,
    err: expect.stringMatching(/the source cannot be closed.*--no-fence/),
  });
  const failover = await west.run(['mirror', 'failover', 'dr', '-y', '--no-fence', ...source]);
  expect(failover).toMatchObject({ code: 0, err: expect.stringContaining('0 records missing') });
  // The partition now ends with a marker.
  expect((await west.run(['consume', 'orders', '--until-end'])).out).toBe('a\nb\nc\nd\n');
  await west.send('orders', ['e']);
  expect(await west.read('orders')).toEqual(['a', 'b', 'c', 'd', 'e']);
  copier.child.kill('SIGTERM');
  expect(await copier.ended).toBe(0);

  await onEast(['produce', 'orders', '-p', '0'], 'stray\n');
  const failback = ['mirror', 'failback', 'dr', '--source', west.local.kafkaBootstrap.join()];
  expect(await onEast(failback)).toMatchObject({ code: 2, err: expect.stringContaining('moves up to 1 record') });
  expect((await onEast(['consume', 'orders', '--until-end'])).out).toContain('stray');
  expect(await onEast([...failback, '-y'])).toMatchObject({
    code: 0,
    err: expect.stringContaining('saved 1 record of orders: moldau consume __failback.1.orders --until-end'),
  });
  expect((await onEast(['consume', '__failback.1.orders', '--until-end'])).out).toBe('stray\n');
  // No copier runs, so these records have stayed.
  expect((await onEast(['consume', 'orders', '--until-end'])).out).toBe('a\nb\nc\nd\n');
  expect(await onEast(['produce', 'orders'], 'x\n')).toMatchObject({
    err: expect.stringContaining('read-only mirror'),
  });
});
