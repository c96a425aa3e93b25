/** `moldau backup`, `topic fork` and `topic undelete`, with embedded clusters that share a directory as their bucket. */
import { readdirSync, rmSync, statSync } from 'node:fs';
import { string } from '@moldau/client';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { envelopeOf, moldau } from '../support/command.ts';
import { sharedBucket } from './shared-bucket.ts';

const run = (cluster: Cluster, line: string, stdin = '') =>
  moldau(['-b', cluster.bootstrap.join(), ...line.split(' ')], { stdin });
const read = async (cluster: Cluster, topic: string) => (await run(cluster, `consume ${topic} --until-end`)).out;

/** Returns the items of a command that must succeed. */
async function done(cluster: Cluster, line: string) {
  const result = await run(cluster, `${line} -o json`);
  const { items, errors } = envelopeOf(result);
  expect({ code: result.code, errors }, line).toEqual({ code: 0, errors: [] });
  return items;
}

async function expectRefused(cluster: Cluster, line: string, words: string): Promise<void> {
  const { code, err } = await run(cluster, line);
  expect(err, line).toContain(words);
  expect([1, 2], line).toContain(code);
}

test('backup: looking at a cluster without backups changes nothing, and changes are refused with the reason', async () => {
  await using cluster = await startCluster({ topics: ['plain'] });
  expect((await run(cluster, 'backup list')).err).toContain('backup.enable=true');
  expect(await done(cluster, 'topic list --deleted')).toEqual([]);
  await expectRefused(cluster, 'backup create', 'backup.enable');
  await expectRefused(cluster, 'backup verify', 'no restore point');
  await expectRefused(cluster, 'backup restore ', 'must not be empty');
  await expectRefused(cluster, 'topic fork plain', 'tiered');
  await expectRefused(cluster, 'topic fork plain --at 2999-01-01', 'in the future');
  await expectRefused(cluster, 'topic undelete nope', 'tiered');
  const misspelt = { source: 'plain', name: 'copy', at: 5 };
  await expect(cluster.client().admin().forkTopic(misspelt)).rejects.toThrow('timeMs');
  expect(await done(cluster, 'topic list')).toMatchObject([{ name: 'plain' }]);
  await expectRefused(cluster, 'backup restore -y', 'no other cluster in the bucket has a restore point');
});

test('backup delete: asks first, takes ids or a time, and deletes nothing for an unknown id', async () => {
  await using cluster = await startCluster({ topics: ['orders'] });
  await done(cluster, 'cluster config set backup.enable=true -y');
  const admin = cluster.client().admin();
  const [first, second] = [await admin.createBackup(), await admin.createBackup()];
  await expectRefused(cluster, 'backup delete -y', 'name the restore points');
  await expectRefused(cluster, `backup delete ${first.id}`, 'needs a confirmation');
  await expectRefused(cluster, `backup delete ${first.id} nope -y`, 'no restore point nope');
  await expectRefused(cluster, 'backup delete --before 2999-01-01 -y', 'in the future');
  expect(await done(cluster, `backup delete ${first.id} --dry-run`)).toMatchObject([{ id: first.id }]);
  expect(await done(cluster, 'backup delete --before -1d -y')).toEqual([]);
  expect(await done(cluster, `backup delete ${first.id} -y`)).toMatchObject([{ id: first.id }]);
  expect(await done(cluster, 'backup delete --before -0s -y')).toContainEqual(
    expect.objectContaining({ id: second.id }),
  );
  expect(await done(cluster, 'backup list')).not.toContainEqual(expect.objectContaining({ id: second.id }));
});

test('topic: a fork ends at its time and is writable, and a deleted topic comes back', async () => {
  await using cluster = await startCluster();
  await done(cluster, 'topic create orders -p 1 -c remote.storage.enable=true');
  const producer = cluster.client().producer({ value: string() });
  await producer.send('orders', { value: 'old', timestamp: Date.now() - 3_600_000 });
  await producer.send('orders', { value: 'new' });
  const minute = new Date(Date.now() - 600_000).toISOString().slice(0, 16);
  expect((await run(cluster, `topic fork orders --at ${minute.slice(11)}Z`)).err).toContain(`is ${minute}:00.000Z (`);
  await run(cluster, 'produce orders-fork', 'mine\n');
  expect(await read(cluster, 'orders-fork')).toBe('old\nmine\n');
  await expectRefused(cluster, 'topic fork orders', 'TOPIC_ALREADY_EXISTS');
  await expectRefused(cluster, 'topic fork nope', 'UNKNOWN_TOPIC_OR_PARTITION');

  await producer.send('orders', { value: 'last' });
  expect((await run(cluster, 'topic delete orders -y')).err).toMatch(/can be undone.*kept for (1 d|24 h)/);
  expect(await done(cluster, 'topic list --deleted')).toMatchObject([{ name: 'orders', partitions: 1 }]);
  expect(await done(cluster, 'topic undelete orders --dry-run')).toEqual([]);
  expect(await done(cluster, 'topic undelete orders')).toMatchObject([{ name: 'orders' }]);
  expect(await read(cluster, 'orders')).toBe('old\nnew\nlast\n');

  await done(cluster, 'topic create wide -p 20 -c remote.storage.enable=true');
  await cluster
    .client()
    .admin()
    .alterQuotas([{ entity: { clientId: 'moldau-cli' }, values: { controller_mutation_rate: 0.2 } }]);
  await done(cluster, 'topic fork wide');
  await expectRefused(cluster, 'topic fork wide second --timeout 1s', 'controller_mutation_rate');
});

test('topic: a deletion says whether it can be undone, and among deleted topics of one name the user chooses', async () => {
  await using cluster = await startCluster({ topics: ['plain'] });
  expect((await run(cluster, 'topic delete plain -q')).err).toContain('deleting plain cannot be undone');
  await expectRefused(cluster, 'topic fork plain --dry-run', 'not tiered');
  for (const value of ['first', 'second']) {
    await done(cluster, 'topic create orders -p 1 -c remote.storage.enable=true -c undelete.retention.ms=7200000');
    await run(cluster, 'produce orders', `${value}\n`);
    await done(cluster, 'topic config set orders remote.log.copy.disable=true -y');
    expect((await run(cluster, 'topic delete orders -y')).err).toMatch(/loses .* for good.* For 2 h, an undelete/);
  }
  const ids = (await done(cluster, 'topic list --deleted')).map((topic) => String(topic['topicId']));
  for (const id of ids) await expectRefused(cluster, 'topic undelete orders -y', id);
  await expectRefused(cluster, `topic undelete orders plain --id=${ids[1]} --dry-run`, 'TOPIC_ALREADY_EXISTS');
  await expectRefused(cluster, 'topic undelete nope --dry-run', 'no deleted topic nope');
  const lacking = { code: 4, err: expect.stringContaining('lacks the records') };
  expect(await run(cluster, `topic undelete orders old --id=${ids[1]}`)).toMatchObject(lacking);
  expect(await run(cluster, `topic undelete orders --id=${ids[1]} --partial`)).toMatchObject({ code: 0 });

  await expectRefused(cluster, 'topic purge orders', 'cannot be undone');
  expect(await done(cluster, 'topic purge orders --dry-run')).toEqual([]);
  expect(await done(cluster, 'topic purge orders -y')).toMatchObject([{ topicId: ids[0] }]);
  await expectRefused(cluster, 'topic purge orders -y', 'no deleted topic orders');
});

test('backup: another cluster restores a point, forks a later one, finds damage, and retires the cluster folder', async () => {
  const { root, start } = sharedBucket();
  await using old = await start('old');
  await done(old, 'topic create orders -p 1');
  await done(old, 'topic create cache -p 1 -c remote.storage.enable=false');
  await run(old, 'produce orders', 'a\n');
  await done(old, 'cluster config set backup.enable=true -y');
  const [first] = await done(old, 'backup create');
  expect(first).toMatchObject({ topicCount: 1, leftOut: [{ topic: 'cache' }] });
  await run(old, 'produce orders', 'b\n');
  await done(old, 'topic create large -p 1');
  await run(old, 'produce large', `${'x'.repeat(100_000)}\n`.repeat(50));
  await done(old, 'backup create');
  const store = (await done(old, 'backup list'))[0]?.['storeId'];
  await old.close();
  {
    await using stranger = await start('stranger', 'x');
    await expectRefused(stranger, 'backup restore -y', `cluster folder ${store} cannot be read`);
    for (const line of ['topic create own', 'cluster config set backup.enable=true -y', 'backup create'])
      await done(stranger, line);
  }

  await using cluster = await start('new');
  const restore = `backup restore ${first?.['id']}`;
  await expectRefused(cluster, 'backup restore -y', 'several clusters');
  await expectRefused(cluster, restore, 'lacks the records of cache');
  await expectRefused(cluster, `${restore} --partial`, 'needs a confirmation');
  await done(cluster, `backup restore --store ${store} --partial --dry-run`);
  await done(cluster, 'topic create early');
  await expectRefused(cluster, `${restore} --partial -y`, 'early');
  await done(cluster, 'topic delete early -y');
  await done(cluster, `${restore} -y`);
  expect(await read(cluster, 'orders')).toBe('a\n');
  expect((await run(cluster, 'backup restore')).err).toContain('already; nothing was changed');
  await expectRefused(cluster, 'backup restore other', 'was restored from');
  await done(cluster, `topic fork orders later --store ${store}`);

  expect((await run(cluster, `backup verify --store ${store}`)).out).toContain('intact');
  const objects = `${root}/bucket/${store}/objects`;
  for (const name of readdirSync(objects)) if (statSync(`${objects}/${name}`).size > 3e6) rmSync(`${objects}/${name}`);
  await expectRefused(cluster, `backup verify --store ${store}`, 'large/0: offsets 0 to');

  await expectRefused(cluster, `backup retire ${store} --force`, 'needs a confirmation');
  await expectRefused(cluster, `backup retire ${store} -y`, 'force');
  await done(cluster, `backup retire ${store} --force -y`);
  expect((await run(cluster, 'backup list --all')).err).toContain(`folder ${store} of another cluster: retired`);
  expect(await read(cluster, 'later')).toBe('a\nb\n');
});

test('backup: a cluster folder without its cluster manifest is listed and restored, and both say so', async () => {
  const { root, start } = sharedBucket();
  await using old = await start('old');
  await done(old, 'topic create orders -p 1');
  await run(old, 'produce orders', 'a\n');
  await done(old, 'cluster config set backup.enable=true -y');
  const [point] = await done(old, 'backup create');
  const store = (await done(old, 'backup list'))[0]?.['storeId'];
  await old.close();
  rmSync(`${root}/bucket/${store}/catalogs`, { recursive: true });
  await using cluster = await start('new');
  const told = { out: expect.stringContaining(String(point?.['id'])), err: expect.stringContaining('fallback copies') };
  for (const line of ['list --all', 'restore --dry-run', 'restore -y'])
    expect(await run(cluster, `backup ${line}`), line).toMatchObject(told);
  expect(await read(cluster, 'orders')).toBe('a\n');
});

test('backup: a point that lacks a topic exits with 4, unless --partial accepts that', async () => {
  await using cluster = await startCluster({ brokers: 3, settings: { 'backup.enable': true } });
  const admin = cluster.client().admin();
  await admin.createTopics([{ name: 'lonely', assignments: [{ partition: 0, brokerIds: [3] }] }]);
  await done(cluster, 'backup create');
  await cluster.kill(3);
  const attempt = () => admin.createBackup({ timeoutMs: 1000 });
  await expect(attempt()).rejects.toThrow();
  await expect
    .poll(() => cluster.clock.advance(40_000).then(attempt), { timeout: 60_000 })
    .toMatchObject({ leftOutCount: 1 });
  for (const line of ['backup create', 'backup verify']) {
    const told = expect.stringContaining('lacks the records of lonely: a partition has no leader');
    expect(await run(cluster, line), line).toMatchObject({ code: 4, err: told });
    await done(cluster, `${line} --partial`);
  }
});

test('backup: a restore that drops ACLs is refused, and one that loses records exits with 4, unless flags accept that', async () => {
  const { root, start } = sharedBucket();
  await using old = await start('old', 's', {
    'authorizer.class.name': 'StandardAuthorizer',
    'super.users': 'User:ANONYMOUS',
  });
  const acl = { principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName: 'ledger' } as const;
  await old.client().admin().createAcls([acl]);
  await done(old, 'topic create ledger -p 1');
  await done(old, 'cluster config set backup.enable=true -y');
  await done(old, 'backup create');
  await run(old, 'produce ledger', `${'x'.repeat(100_000)}\n`.repeat(5));
  await done(old, 'backup create');
  const objects = `${root}/bucket/${(await done(old, 'backup list'))[0]?.['storeId']}/objects`;
  await old.close();
  for (const name of readdirSync(objects)) if (statSync(`${objects}/${name}`).size > 1e5) rmSync(`${objects}/${name}`);

  await using cluster = await start('new');
  await expectRefused(cluster, 'backup restore -y', 'has no authorizer');
  const told = expect.stringContaining('these records are lost');
  expect(await run(cluster, 'backup restore -y --ignore-acls')).toMatchObject({ code: 4, err: told });
  expect(await done(cluster, 'backup restore --accept-losses')).toMatchObject([{ hasLostRecords: true }]);
});
