import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { partitionKey } from '@moldau/client';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import { Collector, jsonOf } from './run-command.ts';

async function folderOfTest(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'moldau-seek-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

/** `orders` with 3 and 1 records, and two empty groups with committed offsets: `idle` and `busy`. */
async function withGroups(): Promise<RealCluster> {
  const cluster = await RealCluster.start();
  await cluster.run(['produce', 'orders', '-p', '0', '-q'], { stdin: 'a\nb\nc\n' });
  await cluster.run(['produce', 'orders', '-p', '1', '-q'], { stdin: 'x\n' });
  const at = (partition: number, offset: bigint) => ({ topic: 'orders', partition, offset });
  await cluster.admin.alterGroupOffsets('idle', [at(0, 1n), at(1, 1n)]);
  await cluster.admin.alterGroupOffsets('busy', [at(0, 2n)]);
  return cluster;
}

/** As {@link withGroups}, and `busy` has a member that commits nothing, not even the start of partition 1. */
async function withMember(): Promise<{ cluster: RealCluster; memberId: string }> {
  const cluster = await withGroups();
  const consumer = cluster.client.consumer({
    group: 'busy',
    topics: ['orders'],
    autoOffsetReset: 'none',
    autoCommit: false,
  });
  await consumer.start();
  const { members } = await cluster.admin.describeGroup('busy');
  return { cluster, memberId: members[0]?.memberId ?? '' };
}

async function offsetsOf({ admin }: RealCluster, group: string): Promise<Record<string, number>> {
  const committed = (await admin.describeGroup(group)).partitions.filter((each) => each.committedOffset !== undefined);
  return Object.fromEntries(committed.map((each) => [partitionKey(each), Number(each.committedOffset)]));
}

async function groupsOf({ admin }: RealCluster): Promise<string[]> {
  return (await admin.listGroups()).map(({ groupId }) => groupId).sort();
}

describe('group list and describe', () => {
  test('list: the groups with state and type', async () => {
    const { code, out } = await (await withMember()).cluster.run(['group', 'list']);
    expect(code).toBe(0);
    expect(out).toBe('GROUP  STATE   TYPE\nbusy   Stable  consumer\nidle   Empty   -\n');
  });

  test('describe: committed offsets, lag, state and members', async () => {
    const { cluster, memberId } = await withMember();
    const { code, out, err } = await cluster.run(['group', 'describe', 'idle', 'busy']);
    expect(code).toBe(0);
    expect(out.replaceAll(memberId, 'm-9')).toMatchInlineSnapshot(`
      "GROUP  TOPIC   PARTITION  COMMITTED  END  LAG  MEMBER
      idle   orders          0          1    3    2  -
      idle   orders          1          1    1    0  -
      busy   orders          0          2    3    1  m-9
      busy   orders          1          -    1    ?  m-9
      "
    `);
    expect(err).toBe(
      'idle: Empty, 0 members, 2 records behind, coordinator 1\n' +
        'busy: Stable, cooperative-sticky, 1 member, 1 record behind, coordinator 1\n',
    );
    const members = await cluster.run(['group', 'describe', 'busy', '--members', '-o', 'json', '-q']);
    expect(jsonOf(members.out)).toMatchObject({
      kind: 'GroupMemberList',
      items: [
        {
          group: 'busy',
          memberId,
          topics: ['orders'],
          assignment: [0, 1].map((partition) => ({ topic: 'orders', partition })),
        },
      ],
    });
  });

  test('describe: a backlog that is too large to count is called an upper bound', async () => {
    const cluster = await withGroups();
    await cluster.run(['produce', 'orders', '-p', '0', '-q'], { stdin: `${'x'.repeat(500_000)}\n`.repeat(20) });
    // After an aborted transaction the leader must read the records to count them.
    const aborted = cluster.client.producer({ transactionalId: 'aborts' }).transaction(async (transaction) => {
      await transaction.send('orders', { value: Uint8Array.of(1), partition: 0 });
      throw new Error('abort');
    });
    await expect(aborted).rejects.toThrow('abort');
    await expect
      .poll(async () => (await cluster.run(['group', 'describe', 'idle'])).err, { timeout: 30_000 })
      .toBe('idle: Empty, 0 members, at most 24 records behind, coordinator 1\n');
  });

  test('describe: an unknown group is an error, and the others are described', async () => {
    const { code, out, err } = await (await withGroups()).run([
      'group',
      'describe',
      'nope',
      'idle',
      '-o',
      'json',
      '-q',
    ]);
    expect(code).toBe(1);
    expect(jsonOf(out)).toMatchObject({
      items: [{ group: 'idle' }, { committedOffset: 1, endOffset: 1, lag: 0 }],
      errors: [{ name: 'nope', code: 'GROUP_ID_NOT_FOUND' }],
    });
    expect(err).toBe('');
  });
});

describe('group seek', () => {
  test('shows the old and new offsets, then asks with no as the default; -y skips that', async () => {
    const cluster = await withGroups();
    const argv = ['group', 'seek', 'idle', '--to', 'start'];
    const unasked = await cluster.run(argv);
    expect(unasked.code).toBe(2);
    expect(unasked.out).toBe('TOPIC   PARTITION  FROM  TO\norders          0     1   0\norders          1     1   0\n');
    expect(unasked.err).toContain('this moves group idle in 2 partitions');
    expect(unasked.err).toContain('add -y');
    const rejected = await cluster.run(argv, { terminal: true, stdin: '\n' });
    expect(rejected.code).toBe(2);
    const dry = await cluster.run([...argv, '--dry-run', '-y']);
    expect(dry).toMatchObject({ code: 0, out: unasked.out, err: 'nothing was changed: --dry-run\n' });
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 1, 'orders/1': 1 });
    expect((await cluster.run(argv, { terminal: true, stdin: 'y\n' })).code).toBe(0);
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 0, 'orders/1': 0 });
    const again = await cluster.run([...argv, '-y']);
    expect(again).toMatchObject({ code: 0, err: 'there is nothing to change\n' });
  });

  test.each([
    [['--to', 'end'], { 'orders/0': 3, 'orders/1': 1 }],
    [['--to', '-2', '--nearest'], { 'orders/0': 1, 'orders/1': 0 }],
    [['--to', '2', '--nearest'], { 'orders/0': 2, 'orders/1': 1 }],
    [['--to', '+1'], { 'orders/0': 1, 'orders/1': 1 }],
    [['--to', '@0'], { 'orders/0': 0, 'orders/1': 0 }],
    [['--to', '@-1h'], { 'orders/0': 0, 'orders/1': 0 }],
    [['--to', '@2099-01-01T00:00Z'], { 'orders/0': 3, 'orders/1': 1 }],
    [['--shift-by', '1', '--nearest'], { 'orders/0': 2, 'orders/1': 1 }],
    [['--shift-by', '-5', '--nearest'], { 'orders/0': 0, 'orders/1': 0 }],
    [['--to-group', 'busy'], { 'orders/0': 2, 'orders/1': 1 }],
    [['--to', 'end', '--topics', 'orders:0'], { 'orders/0': 3, 'orders/1': 1 }],
    [['--to', 'start', '--topics', 'orders:1'], { 'orders/0': 1, 'orders/1': 0 }],
  ])('%j', async (where, offsets) => {
    const cluster = await withGroups();
    const { code } = await cluster.run(['group', 'seek', 'idle', ...where, '-y', '-q']);
    expect(code).toBe(0);
    expect(await offsetsOf(cluster, 'idle')).toEqual(offsets);
  });

  test('an offset out of range becomes the nearest valid one, with exit code 1, also if the group is there', async () => {
    const cluster = await withGroups();
    for (const flag of ['--dry-run', '-y', '-y']) {
      const { code, err } = await cluster.run(['group', 'seek', 'idle', '--to', '9', flag]);
      expect(code).toBe(1);
      expect(err).toContain('orders/0 has offsets 0 to 3: 9 becomes 3');
      expect(err).toContain('orders/1 has offsets 0 to 1: 9 becomes 1');
    }
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 3, 'orders/1': 1 });
  });

  test('--to-file: a malformed line is rejected before any offset changes', async () => {
    const cluster = await withGroups();
    const directory = await folderOfTest();
    const good = join(directory, 'good');
    await writeFile(good, '# where it was\norders 0 2\n\norders,1,0\n');
    expect((await cluster.run(['group', 'seek', 'idle', '--to-file', good, '-y'])).code).toBe(0);
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 2, 'orders/1': 0 });
    const bad = join(directory, 'bad');
    await writeFile(bad, 'orders 0 1\norders zero 1\n');
    const rejected = await cluster.run(['group', 'seek', 'idle', '--to-file', bad, '-y']);
    expect(rejected.code).toBe(2);
    expect(rejected.err).toContain('line 2 of');
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 2, 'orders/1': 0 });
  });

  test.each([
    ['the export of several groups', 'idle,orders,0,2\n"a, ""b""",orders,0,1\nidle,orders,1,0\n'],
    [
      'the output of kafka-consumer-groups',
      'GROUP  TOPIC   PARTITION  NEW-OFFSET\nidle   orders  0          2\nidle   orders  1          0\n',
    ],
    ['a spreadsheet', '\ufeffOffsets of March;;\r\ntopic;partition;offset\r\n"orders";0;2;\r\n;;\r\norders;1;0\r\n'],
  ])('--to-file: reads %s', async (_, text) => {
    const cluster = await withGroups();
    const file = join(await folderOfTest(), 'places');
    await writeFile(file, text);
    expect(await cluster.run(['group', 'seek', 'idle', '--to-file', file, '-y'])).toMatchObject({ code: 0 });
    expect(await offsetsOf(cluster, 'idle')).toEqual({ 'orders/0': 2, 'orders/1': 0 });
  });

  test.each([
    ['a partition twice', 'orders 0 1\norders,0,2\n', 'line 2 of', 'repeats orders/0'],
    ['only other groups', 'busy,orders,0,1\n', 'has no offsets of idle', 'it has those of busy'],
    ['letters in another encoding', Buffer.from('caf\u00e9 0 1', 'latin1'), 'line 1 is not UTF-8', 'save it as UTF-8'],
    ['a fifth column', 'a,idle,orders,0,1\n', 'line 1 of', 'is malformed'],
  ])('--to-file: a file with %s is rejected', async (_, text, ...messages) => {
    const cluster = await withGroups();
    const before = await offsetsOf(cluster, 'idle');
    const file = join(await folderOfTest(), 'places');
    await writeFile(file, text);
    const { code, err } = await cluster.run(['group', 'seek', 'idle', '--to-file', file, '-y']);
    expect(code).toBe(2);
    for (const message of messages) expect(err).toContain(message);
    expect(await offsetsOf(cluster, 'idle')).toEqual(before);
  });

  test.each([
    ['exported-offsets.csv', { 'orders/0': 3, 'orders/1': 1 }],
    ['offsets-with-header.csv', { 'orders/0': 3, 'orders/1': 1 }],
  ])('--to-file: reads %s', async (name, offsets) => {
    const cluster = await withGroups();
    const file = fileURLToPath(new URL(`./field/${name}`, import.meta.url));
    expect((await cluster.run(['group', 'seek', 'idle', '--to-file', file, '--nearest', '-y'])).code).toBe(0);
    expect(await offsetsOf(cluster, 'idle')).toEqual(offsets);
  });

  test('a group with members is shown but not changed', async () => {
    const { cluster } = await withMember();
    const { code, out, err } = await cluster.run(['group', 'seek', 'busy', '--to', 'start', '-y']);
    expect(code).toBe(1);
    expect(out).toContain('orders          0     2   0');
    expect(err).toContain('error: group busy is Stable, with 1 member: it must be empty\n  why: NON_EMPTY_GROUP\n');
    expect(await offsetsOf(cluster, 'busy')).toEqual({ 'orders/0': 2 });
  });

  test('an unknown group is created with --topics, and rejected without', async () => {
    const cluster = await withGroups();
    const rejected = await cluster.run(['group', 'seek', 'new', '--to', 'end', '-y']);
    expect(rejected.code).toBe(1);
    expect(rejected.err).toContain('--topics TOPIC');
    const { code, out } = await cluster.run([
      'group',
      'seek',
      'new',
      '--to',
      'end',
      '--topics',
      'orders',
      '-y',
      '-o',
      'json',
    ]);
    expect(code).toBe(0);
    expect(jsonOf(out)).toMatchObject({
      kind: 'GroupSeekList',
      items: [
        { from: null, to: 3 },
        { from: null, to: 1 },
      ],
    });
    expect(await offsetsOf(cluster, 'new')).toEqual({ 'orders/0': 3, 'orders/1': 1 });
  });

  test.each([[[]], [['--to', 'start', '--shift-by', '1']], [['--to', 'somewhere']], [['--shift-by', 'x']]])(
    'usage: %j',
    async (where) => {
      const { code } = await (await withGroups()).run(['group', 'seek', 'idle', ...where, '-y']);
      expect(code).toBe(2);
    },
  );
});

describe('group delete', () => {
  test('asks first; a group with members is rejected', async () => {
    const { cluster } = await withMember();
    const unasked = await cluster.run(['group', 'delete', 'idle']);
    expect(unasked.code).toBe(2);
    expect(unasked.err).toContain('this deletes idle with its committed offsets (2 partitions)');
    expect((await cluster.run(['group', 'delete', 'idle', '--dry-run'])).code).toBe(0);
    expect(await groupsOf(cluster)).toEqual(['busy', 'idle']);
    const { code, out } = await cluster.run(['group', 'delete', 'idle', 'busy', 'nope', '-y', '-o', 'json']);
    expect(code).toBe(1);
    expect(jsonOf(out)).toMatchObject({
      kind: 'DeletedGroupList',
      items: [{ group: 'idle' }],
      errors: [
        { name: 'nope', code: 'GROUP_ID_NOT_FOUND' },
        { name: 'busy', code: 'NON_EMPTY_GROUP' },
      ],
    });
    expect(await groupsOf(cluster)).toEqual(['busy']);
  });
});

describe('consume -g', () => {
  async function withPrices(): Promise<RealCluster> {
    const cluster = await RealCluster.start();
    await cluster.run(['produce', 'prices'], { stdin: 'a\nb\nc\n' });
    return cluster;
  }

  test('starts at the committed offsets, commits the printed records, and leaves the group', async () => {
    const cluster = await withPrices();
    const first = await cluster.run(['consume', 'prices', '-g', 'new', '-n', '2']);
    expect(first).toMatchObject({ code: 0, out: 'a\nb\n' });
    expect((await cluster.admin.describeGroup('new')).members).toEqual([]);
    expect(await offsetsOf(cluster, 'new')).toEqual({ 'prices/0': 2 });
    const second = await cluster.run(['consume', 'prices', '-g', 'new', '-n', '1', '-o', 'jsonl']);
    expect(jsonOf(second.out)).toMatchObject({ offset: 2 });
    expect(await offsetsOf(cluster, 'new')).toEqual({ 'prices/0': 3 });
  });

  test('Ctrl-C commits and leaves the group', async () => {
    const cluster = await withPrices();
    const interrupt = new AbortController();
    const out = new Collector();
    const running = cluster.run(['consume', 'prices', '-g', 'new'], { signal: interrupt.signal, out });
    await out.has('c\n');
    expect((await cluster.admin.describeGroup('new')).members).toHaveLength(1);
    interrupt.abort();
    expect(await running).toMatchObject({ code: 130, out: 'a\nb\nc\n' });
    expect((await cluster.admin.describeGroup('new')).members).toEqual([]);
    expect(await offsetsOf(cluster, 'new')).toEqual({ 'prices/0': 3 });
  });

  test.each([[['-p', '0']], [['--until-end']], [['-O', '5']]])('%j cannot be used with -g', async (more) => {
    const { code } = await (await withGroups()).run(['consume', 'orders', '-g', 'new', ...more]);
    expect(code).toBe(2);
  });
});
