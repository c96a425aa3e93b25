import { Admin, createClient } from '@moldau/client';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';

let east: Cluster;
let west: Cluster;

beforeAll(async () => {
  [east, west] = await Promise.all([startCluster(), startCluster()]);
});
afterAll(() => Promise.all([east.close(), west.close()]));

const mirror = (...argv: string[]) => runCommand(['-b', west.bootstrap.join(), 'mirror', ...argv], {}, createClient);
const create = (name: string) => mirror('create', name, '--topics', name, '--source', east.kafka.join());
const stored = async (name: string) =>
  jsonOf((await mirror('list', '-o', 'json')).out).items.find((item) => item['name'] === name);

test('mirror edit: --source stores the addresses of the same cluster, and refuses those of another', async () => {
  await create('moved');
  const before = await stored('moved');
  const source = [...east.kafka, ...east.kafka].map((address, at) =>
    at === 0 ? `kafka://${address}` : `kafka://localhost:${address.split(':').at(-1)}`,
  );
  expect((await mirror('edit', 'moved', '--source', west.kafka.join())).err).toContain('check the addresses');
  expect(await mirror('edit', 'moved', '--source', source.join(), '--dry-run')).toMatchObject({ code: 0 });
  expect(await stored('moved')).toEqual(before);
  expect((await mirror('edit', 'moved', '--source', source.join())).err).toContain('restart');
  expect(await stored('moved')).toMatchObject({ source });
});

test('mirror edit: it says what stays behind when a kind of state is switched off', async () => {
  await create('less');
  const edit = () => mirror('edit', 'less', '--no-acls', '--no-quotas', '--no-queues', '--no-users');
  const { err } = await edit();
  expect(err).toMatch(/copied ACLs stay.*revokes/);
  expect(err.match(/(?<=copied )\w+(?= stay)/g)).toEqual(['ACLs', 'quotas', 'queues']);
  expect((await edit()).err).not.toContain('stay');
});

test('mirror create and edit: nothing is stored if the comparison of the clusters fails', async () => {
  await create('kept');
  // Only the comparison lists the groups.
  const spy = vi.spyOn(Admin.prototype, 'listGroups').mockRejectedValue(new Error('the comparison fails'));
  onTestFinished(() => spy.mockRestore());
  await expect(create('failed')).rejects.toThrow('the comparison fails');
  await expect(mirror('edit', 'kept', '--topics', 'other')).rejects.toThrow('the comparison fails');
  expect([await stored('failed'), await stored('kept')]).toMatchObject([undefined, { topics: ['kept'] }]);
});

test('mirror create: the target is probed once', async () => {
  const spy = vi.spyOn(Admin.prototype, 'createTopics');
  onTestFinished(() => spy.mockRestore());
  expect(await create('once')).toMatchObject({ code: 0 });
  expect(spy.mock.calls.filter(([[topic]]) => topic?.name === '__mirrors-probe')).toHaveLength(1);
});

test('mirror commands: a source that is gone is named, and not the target', async () => {
  const gone = await startCluster();
  const source = ['--source', gone.kafka.join()];
  try {
    await mirror('create', 'gone', '--topics', 'gone', ...source);
  } finally {
    await gone.close();
  }
  const topics = ['--topics', 'x'];
  const lines = [
    ['failover'],
    ['check'],
    ['edit', ...topics],
    ['repair', ...topics],
    ['failback', ...source],
    ['create', ...topics, ...source],
  ];
  const said = await Promise.all(
    lines.map(([verb = '', ...rest]) => mirror(verb, 'gone', ...rest, '-y', '--timeout', '5s')),
  );
  for (const each of said)
    expect(each).toMatchObject({
      code: 5,
      err: expect.stringMatching(/the source does not answer.*check that the source runs/s),
    });
  expect(said[0]?.err).toContain('add --force');
});

test('mirror commands: an old source says that it is closed, and then that it is the standby', async () => {
  const onEast = (...argv: string[]) => runCommand(['-b', east.bootstrap.join(), ...argv], {}, createClient);
  await onEast('topic', 'create', 'closed');
  await create('closed');
  await mirror('failover', 'closed', '--force', '-y');
  expect((await mirror('status', 'closed')).err).toMatch(/^this cluster took over at /);
  for (const line of ['mirror list', 'mirror status closed', 'why', 'why mirror closed', 'why topic closed']) {
    const { out, err } = await onEast(...line.split(' '));
    expect(out + err, line).toMatch(/read-only here since .* moldau mirror failback closed here/);
  }
  expect(await onEast('mirror', 'failback', 'closed', '--source', west.kafka.join(), '-y')).toMatchObject({
    code: 0,
    out: '',
    err: expect.stringContaining('this cluster is now the standby'),
  });
});
