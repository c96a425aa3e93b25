import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorNumber } from '@moldau/base';
import { METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import { ApiService, ClusterProblem } from '@moldau/proto';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Collector, jsonOf } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

const DONE = { errorCode: 0, message: '' };

function withTopics(): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.addTopic('orders', 2);
  cluster.addTopic('prices', 1);
  return cluster;
}

describe('topics', () => {
  test('describe: exit code 4 if a leader does not tell its offsets, but not if there is no leader', async () => {
    const cluster = withTopics();
    cluster.configs = [];
    Object.assign(cluster.topics.get('orders')?.[1] ?? {}, { leaderId: -1, isr: [] });
    expect((await cluster.run(['topic', 'describe', 'orders'])).code).toBe(0);
    cluster.unreachablePath = ApiService.listOffsets.path;
    expect(await cluster.run(['topic', 'describe', 'orders', '--timeout', '200ms'])).toEqual({
      code: 4,
      out: expect.stringMatching(/^orders +0 .*\? +\?$/m),
      err: expect.stringContaining('offsets are unknown'),
    });
  });

  test('list: a table, one JSON document or JSON lines', async () => {
    const cluster = withTopics();
    const [orders] = cluster.topics.get('orders') ?? [];
    if (orders !== undefined) orders.isr = [1];
    expect(await cluster.run(['topic', 'list'])).toMatchInlineSnapshot(`
      {
        "code": 0,
        "err": "",
        "out": "NAME    PARTITIONS  REPLICAS  UNDER-REPLICATED  OFFLINE
      orders           2         3                 1        0
      prices           1         3                 0        0
      ",
      }
    `);
    const { out } = await cluster.run(['topic', 'list', '-o', 'json']);
    expect(jsonOf(out)).toMatchObject({
      apiVersion: 'v1',
      kind: 'TopicList',
      errors: [],
      items: [{ name: 'orders' }, {}],
    });
    const asLines = await cluster.run(['-o', 'jsonl', 'topic', 'list']);
    expect(
      asLines.out
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as unknown),
    ).toMatchObject([{ name: 'orders' }, { name: 'prices' }]);
  });
});

describe('cluster', () => {
  test('health: exit code 0 if all checks pass, else 3', async () => {
    const cluster = withTopics();
    expect((await cluster.run(['cluster', 'health'])).code).toBe(0);
    cluster.fencedBroker = true;
    const [orders] = cluster.topics.get('orders') ?? [];
    if (orders !== undefined) orders.leaderId = -1;
    expect(await cluster.run(['cluster', 'health'])).toMatchInlineSnapshot(`
      {
        "code": 3,
        "err": "",
        "out": "CHECK               DETAIL                 OK
      controllers         leader 11 of 3 voters  yes
      brokers             1 of 3 fenced: 3       NO
      data-directories    3 online               yes
      offline-partitions  1 of 3: orders/0       NO
      offline-replicas    0 of 3                 yes
      under-replicated    0 of 3                 yes
      ",
      }
    `);
  });

  test('demoted broker: health fails and names the evidence, and the list of brokers shows the state', async () => {
    const cluster = withTopics();
    cluster.demotedFor = 'its disk hangs';
    const health = await cluster.run(['cluster', 'health', '-o', 'json']);
    expect(health.code).toBe(3);
    const detail = '3 active; broker 2 is demoted: its disk hangs';
    expect(jsonOf(health.out).items).toContainEqual({ check: 'brokers', ok: false, detail });
    expect((await cluster.run(['broker', 'list'])).out).toMatch(/^ *2 .*demoted/m);
  });

  test('sick disk: health fails and names it, also without a demotion', async () => {
    const cluster = withTopics();
    cluster.problems = ['disk-stalled', 'group-behind'].map((kind) =>
      ClusterProblem.create({ kind, summary: kind, cause: 'why' }),
    );
    const health = await cluster.run(['cluster', 'health', '-o', 'json']);
    expect(health.code).toBe(3);
    expect(jsonOf(health.out).items).toContainEqual({ check: 'sick-parts', ok: false, detail: 'disk-stalled: why' });
  });

  test.each(['voter-emptied', 'voter-duplicated', 'too-few-replicas', 'min-zones-unchosen'])(
    '%s: health fails, although all voters answer',
    async (kind) => {
      const cluster = withTopics();
      cluster.problems = [ClusterProblem.create({ kind, summary: kind })];
      expect(await cluster.run(['cluster', 'health'])).toMatchObject({ code: 3, out: expect.stringContaining(kind) });
    },
  );

  test('offline data directory: health fails; replace-directory asks first and names the lost records', async () => {
    const cluster = withTopics();
    cluster.directoryProblem = 'its disk is full';
    const [first, second] = cluster.topics.get('orders') ?? [];
    if (first === undefined || second === undefined) throw new Error('orders must have two partitions');
    Object.assign(first, { leaderId: -1, replicas: [1], isr: [], offlineReplicas: [1] });
    Object.assign(second, { isr: [2, 3], leaderId: 2, offlineReplicas: [1] });
    const health = await cluster.run(['cluster', 'health', '-o', 'json']);
    expect(health.code).toBe(3);
    expect(jsonOf(health.out).items).toContainEqual({
      check: 'data-directories',
      ok: false,
      detail:
        'broker 1 cannot use /data/0/b (its disk is full); if it is lost for good: npx moldau broker replace-directory 1 /data/0/b',
    });
    expect(jsonOf(health.out).items).toContainEqual({
      check: 'offline-replicas',
      ok: false,
      detail: '2 of 3: orders/0,orders/1',
    });
    const unasked = await cluster.run(['broker', 'replace-directory', '1', '/data/0/b']);
    expect([unasked.code, cluster.changes]).toEqual([2, []]);
    expect(unasked.err).toContain(
      'broker 1 gives up /data/0/b for good and recreates 2 replicas; the records of orders/0 are LOST, because no other broker has a copy',
    );
    const wrong = await cluster.run(['-y', 'broker', 'replace-directory', '1', '/data/0/a']);
    expect([wrong.code, cluster.changes]).toEqual([2, []]);
    expect((await cluster.run(['-y', 'broker', 'replace-directory', '1', '/data/0/b'])).code).toBe(0);
    expect(cluster.changes).toEqual([[ApiService.replaceLogDir.path, { logDir: '/data/0/b' }]]);
  });

  test('hanging data directory: a drain is refused, and its own leader counts as no other copy', async () => {
    const cluster = withTopics();
    cluster.directoryStalledMs = 59_000;
    Object.assign(cluster.topics.get('orders')?.[0] ?? {}, { leaderId: 1, isr: [1] });
    expect((await cluster.run(['cluster', 'health'])).out).toContain('/data/0/b (stalled for 59 s)');
    expect((await cluster.run(['broker', 'directories', '1'])).out).toContain('stalled for 59 s');
    expect((await cluster.run(['-y', 'broker', 'drain-directory', '1', '/data/0/b'])).err).toContain(
      'no replica can move',
    );
    expect((await cluster.run(['broker', 'replace-directory', '1', '/data/0/b'])).err).toContain(
      'recreates 2 replicas; the records of orders/0 are LOST',
    );
    expect(cluster.changes).toEqual([]);
  });

  test('info, broker list and quorum: their output', async () => {
    const cluster = withTopics();
    expect(jsonOf((await cluster.run(['cluster', 'info', '-o', 'json'])).out).items).toEqual([
      { clusterId: 'cluster-id', controllerId: 11, brokers: 3, topics: 2, partitions: 3 },
    ]);
    expect((await cluster.run(['broker', 'list', '--no-headers'])).out.split('\n')[0]).toBe(
      '1  active  127.0.0.1:19100  -  here  -  11',
    );
    expect((await cluster.run(['cluster', 'quorum'])).out).toMatchInlineSnapshot(`
      "ID  ROLE    ADDRESS          LOG-END  CONTACT-MS  DIRECTORY
      11  leader  127.0.0.1:19090      500           0  dir-11
      12  voter   127.0.0.1:19091        ?          40  dir-12
      13  voter   127.0.0.1:19092        ?          40  dir-13
      "
    `);
    const { out } = await cluster.run(['cluster', 'quorum', '-o', 'json']);
    expect(jsonOf(out).items[1]).toMatchObject({
      nodeId: 12,
      role: 'voter',
      clusterId: 'cluster-id',
      leaderId: 11,
      epoch: 3,
      commitOffset: 500,
    });
  });

  test('quorum: add needs no confirmation, remove does', async () => {
    const cluster = withTopics();
    cluster.onChange = () => ({});
    const voter = ['--id', '14', '--directory', 'd'];
    expect((await cluster.run(['cluster', 'quorum', 'add', ...voter, '--address', '127.0.0.1:1'])).code).toBe(0);
    expect((await cluster.run(['cluster', 'quorum', 'remove', ...voter])).code).toBe(2);
    expect((await cluster.run(['cluster', 'quorum', 'remove', ...voter, '-y'])).code).toBe(0);
    expect(cluster.changes).toEqual([
      [ApiService.addVoter.path, { nodeId: 14, directoryId: 'd', address: '127.0.0.1:1' }],
      [ApiService.removeVoter.path, { nodeId: 14, directoryId: 'd', isReplaced: false }],
    ]);
  });

  test('unreachable cluster: exit code 5, and still a JSON document on stdout', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const { code, out, err } = await cluster.run(['topic', 'list', '-o', 'json', '--timeout', '200ms', '-b', 'a:1']);
    expect(code).toBe(5);
    expect(jsonOf(out).errors).toMatchObject([{ code: 'UNREACHABLE' }]);
    expect(JSON.parse(err)).toMatchObject({
      code: 'UNREACHABLE',
      hint: expect.stringContaining('check that the brokers run') as unknown,
    });
  });
});

describe('leaders', () => {
  test('leader elect: a replica that leads already is no error; the new leaders are shown', async () => {
    const cluster = withTopics();
    const [first] = cluster.topics.get('orders') ?? [];
    if (first !== undefined) first.leaderId = 2;
    cluster.onChange = () => {
      if (first !== undefined) first.leaderId = 1;
      return { metadataOffset: 2, outcomes: [DONE, { errorCode: errorNumber('ELECTION_NOT_NEEDED'), message: 'no' }] };
    };
    expect(await cluster.run(['leader', 'elect', 'orders'])).toEqual({
      code: 0,
      out:
        'TOPIC   PARTITION  BEFORE  LEADER\n' +
        'orders          0       2       1\n' +
        'orders          1       1       1\n',
      err: '1 leader changed\n',
    });
    const partitions = [0, 1].map((partition) => ({ topic: 'orders', partition }));
    expect(cluster.changes).toEqual([[ApiService.electLeaders.path, { partitions, unclean: false }]]);
  });

  test.each([
    [[], 'give partitions as TOPIC/PARTITION, or use --all'],
    [['orders', '--all'], 'give partitions as TOPIC/PARTITION, or use --all'],
    [['orders/2'], 'topic orders has partitions 0 to 1, not 2'],
    [['orders', '--unclean'], 'with --unclean write TOPIC/PARTITION'],
    [['orders/0', '--unclean'], 'this can lose acknowledged records of orders/0 for good'],
  ])('leader elect: %j is rejected', async (argv, why) => {
    const cluster = withTopics();
    const { code, err } = await cluster.run(['leader', 'elect', ...argv]);
    expect(code).toBe(2);
    expect(err).toContain(why);
    expect(cluster.changes).toEqual([]);
  });

  test('leader elect --all: exit code 4 names a preferred leader that is in sync, and was passed over', async () => {
    const cluster = withTopics();
    cluster.onChange = () => ({ metadataOffset: 2, outcomes: [] });
    Object.assign(cluster.topics.get('orders')?.[1] ?? {}, { leaderId: 2, isr: [1, 2, 3] });
    const skipped = await cluster.run(['leader', 'elect', '--all', '-q']);
    expect(skipped).toMatchObject({
      code: 4,
      err: expect.stringContaining('cannot lead now in 1 partition: orders/1'),
    });
    expect((await cluster.run(['leader', 'elect', '--all', '--dry-run'])).code).toBe(0);
  });

  test('leader elect --all: exit code 4 names the partitions whose preferred leader is not in sync', async () => {
    const cluster = withTopics();
    cluster.onChange = () => ({ metadataOffset: 2, outcomes: [] });
    expect((await cluster.run(['leader', 'elect', '--all'])).code).toBe(0);
    Object.assign(cluster.topics.get('orders')?.[1] ?? {}, { leaderId: 2, isr: [2, 3] });
    const skipped = await cluster.run(['leader', 'elect', '--all', '-q']);
    expect(skipped).toMatchObject({ code: 4, err: expect.stringContaining('in 1 partition: orders/1') });
  });

  test('leader elect: an unclean election must be confirmed with the name of the partition', async () => {
    const cluster = withTopics();
    cluster.onChange = () => ({ metadataOffset: 2, outcomes: [DONE] });
    const argv = ['leader', 'elect', 'orders/1', '--unclean'];
    expect((await cluster.run(argv, { terminal: true, stdin: 'y\n' })).code).toBe(2);
    expect((await cluster.run(argv, { terminal: true, stdin: 'orders/1\n' })).code).toBe(0);
    const partitions = [{ topic: 'orders', partition: 1 }];
    expect(cluster.changes).toEqual([[ApiService.electLeaders.path, { partitions, unclean: true }]]);
  });
});

describe('connection', () => {
  test('no response: a note after a second says which brokers were tried, except with -q', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const argv = ['topic', 'list', '-b', 'a:1,b:2,', '--timeout', '3s'];
    expect((await cluster.run(argv)).err).toMatch(
      /^no response yet from a:1, b:2; waiting for up to 3s\n {2}so far: .*a:1.*\n {2}unless it is starting: check that .*\nerror: /,
    );
    expect((await cluster.run([...argv, '-q'])).err).toMatch(/^error: /);
  });

  test('no response: dev up is suggested only for this machine, and not with a profile', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const env = { MOLDAU_CONFIG_DIR: mkdtempSync(join(tmpdir(), 'moldau-profiles-')) };
    onTestFinished(() => rmSync(env.MOLDAU_CONFIG_DIR, { recursive: true }));
    await cluster.run(['profile', 'create', 'prod', '-b', 'localhost:1'], { env });
    const said = async (...argv: string[]) =>
      (await cluster.run(['topic', 'list', '--timeout', '300ms', ...argv], { env })).err;
    expect(await said()).toContain('try: start a cluster with npx moldau dev up');
    expect(await said('-b', 'a:1')).toContain('try: check that the brokers run');
    expect(await said('--profile', 'prod')).toContain('try: check that the brokers of profile prod run');
  });

  test('no response: a command succeeds if its cluster starts after the notes', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const err = new Collector();
    const running = cluster.run(['topic', 'list'], { err });
    await err.has('unless it is starting: start a cluster');
    cluster.reachable = true;
    expect((await running).code).toBe(0);
  });

  test('wrong node: the error says that a controller is not a broker', async () => {
    const cluster = withTopics();
    cluster.isController = true;
    const { code, err } = await cluster.run(['topic', 'list', '-b', 'a:1']);
    expect(code).toBe(2);
    expect(err).toMatch(
      /^error: a:1 is not a broker, .* if it is a controller: clients talk to brokers, name one of them/,
    );
  });

  test('no response: Ctrl-C is exit code 130, and still a JSON document on stdout', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const controller = new AbortController();
    const running = cluster.run(['topic', 'list', '-o', 'json'], { signal: controller.signal });
    setTimeout(() => controller.abort(), 50);
    const { code, out, err } = await running;
    expect({ code, err }).toEqual({ code: 130, err: '' });
    expect(jsonOf(out).errors).toMatchObject([{ code: 'ABORTED' }]);
  });

  test('health --watch: waits for an unreachable cluster', async () => {
    const cluster = withTopics();
    cluster.reachable = false;
    const controller = new AbortController();
    const out = new Collector();
    const argv = ['cluster', 'health', '--watch', '-o', 'jsonl', '--timeout', '100ms'];
    const watching = cluster.run(argv, { signal: controller.signal, out });
    await out.has('"reachable"');
    cluster.reachable = true;
    await out.has('"controllers"');
    controller.abort();
    expect((await watching).code).toBe(130);
    expect(out.text).toMatch(/^\{"check":"reachable","ok":false.*\n\{"check":"controllers","ok":true/);
    expect((await cluster.run(['cluster', 'health', '--watch', '-o', 'json'])).code).toBe(2);
  });
});

describe('usage', () => {
  test.each([
    [['topc'], 'Did you mean topic?'],
    [['topic', 'lst'], 'Did you mean list?'],
    [['topic', 'list', '--outputt', 'json'], 'Did you mean --output?'],
    [['topic', 'list', '-o', 'yaml'], 'Allowed choices are table, json, jsonl'],
    [['topic', 'create', 'a', '-p', '0'], 'at least 1'],
    [['topic', 'create'], "missing required argument 'names'"],
    [['topic', 'consume', 'a', '--until-end'], 'try: npx moldau consume'],
    [['list', 'topics'], 'try: npx moldau topic list'],
    [['produce', 'a', 'hello'], 'echo hello | npx moldau produce'],
    [['topic', 'list', 'extra'], 'too many arguments'],
    [['topic', 'list', '--timeout', 'soon'], 'write 500ms'],
    [['topic', 'list', '-b', 'localhost'], 'write HOST:PORT'],
    [['produce', 'prices', '--acks', '2'], 'acks must be 0, 1 or all'],
    [['topic'], 'Usage: moldau topic'],
  ])('wrong usage: %j is exit code 2, with the reason', async (argv, why) => {
    const { code, out, err } = await withTopics().run(argv);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toContain(why);
  });

  test('help: exit code 0, printed on stdout with the global flags', async () => {
    for (const argv of [[], ['--help'], ['help', 'topic'], ['topic', 'create', '--help']]) {
      const { code, out, err } = await withTopics().run(argv);
      expect({ code, err }).toEqual({ code: 0, err: '' });
      expect(out).toContain('Usage: moldau');
      expect(out).toContain('--output');
    }
  });

  test.each([
    ['up', '', 2, '--data must not be empty'],
    ['status', '', 2, '--data must not be empty'],
    ['up', import.meta.filename, 1, 'is not a directory'],
    ['status', import.meta.filename, 1, 'is not a directory'],
    ['status', '/nowhere/at-all', 1, 'no cluster runs on /nowhere/at-all'],
  ])('dev %s: --data %j is an error in a JSON document, with what to try', async (verb, data, code, message) => {
    const argv = ['dev', verb, '--data', data, ...(verb === 'up' ? ['--no-console'] : [])];
    const said = await withTopics().run([...argv, '-o', 'json']);
    expect(said.code).toBe(code);
    expect(jsonOf(said.out).errors).toMatchObject([{ message: expect.stringContaining(message) as unknown }]);
    expect((await withTopics().run(argv)).err).toMatch(/^error: .*\n {2}try: .*--data/);
  });

  test('server: an error at the start is a JSON document', async () => {
    const said = await withTopics().run(['server', '--set', 'nope=1', '-o', 'json']);
    expect(said.code).toBe(1);
    expect(jsonOf(said.out).errors).toMatchObject([{ message: expect.stringContaining('nope') as unknown }]);
  });

  test('help: of a verb; an unknown verb is an error', async () => {
    expect((await withTopics().run(['help', 'topic', 'create'])).out).toContain('Usage: moldau topic create');
    const { code, err } = await withTopics().run(['help', 'topic', 'creat']);
    expect(code).toBe(2);
    expect(err).toContain("unknown command 'creat'");
  });

  test.each(['topic create', 'produce', 'server'])('help: %s shows no empty default', async (line) => {
    expect((await withTopics().run([...line.split(' '), '--help'])).out).not.toContain('(default: [])');
  });

  test.each(['--version', '-V'])('version: %s', async (flag) => {
    expect(await withTopics().run([flag])).toEqual({ code: 0, out: '0.4.0\n', err: '' });
  });

  test('version: as JSON', async () => {
    expect(jsonOf((await withTopics().run(['version', '-o', 'json'])).out).items[0]).toEqual({
      moldau: '0.4.0',
      node: process.versions.node,
      commit: expect.stringMatching(/^([0-9a-f]{12}(-dirty)?|unknown)$/),
      metadataVersionMax: METADATA_VERSION_DEFAULT,
    });
  });
});
