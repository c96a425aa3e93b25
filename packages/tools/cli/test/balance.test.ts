import { present, RequestError } from '@moldau/base';
import {
  type AlterConfigsRequest,
  type AlterPartitionReassignmentsRequest,
  ApiService,
  ClusterProblem,
  type QuorumReplica,
} from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { bytesPerSecond } from '../src/input/byte-rate.ts';
import { CopyProgress } from '../src/output/copy-progress.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

/** Four brokers, and four partitions on the first three. With `isSlow` moves stay in progress. */
function fourBrokers(isSlow = false): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.brokerIds = [1, 2, 3, 4];
  cluster.configs = [];
  const partitions = cluster.addTopic('orders', 4);
  cluster.onChange = (path, request) => {
    if (path.endsWith('/ElectLeaders'))
      for (const each of partitions) Object.assign(each, { leaderId: each.replicas[0], isr: each.replicas });
    const { reassignments = [] } = request as Partial<AlterPartitionReassignmentsRequest>;
    for (const { partition, replicas } of reassignments) {
      const to = replicas?.brokerIds ?? [];
      const removingReplicas = isSlow ? [1, 2, 3].filter((id) => !to.includes(id)) : [];
      const addingReplicas = isSlow && to.includes(4) ? [4] : [];
      Object.assign(partitions[partition] ?? {}, {
        replicas: [...to, ...removingReplicas],
        addingReplicas,
        removingReplicas,
      });
    }
    return { metadataOffset: 1, outcomes: [] };
  };
  return cluster;
}

/** The names of the calls that changed something; for configs, the change. */
function calls({ changes }: ScriptedCluster): string[] {
  return changes.map(([path, request]) => {
    const [change] = (request as Partial<AlterConfigsRequest>).changes ?? [];
    return change === undefined ? path.slice(path.lastIndexOf('/') + 1) : `${change.name}=${change.value ?? ''}`;
  });
}

describe('cluster balance', () => {
  test('shows each broker before and after, asks, and sets the rate only for the time of the moves', async () => {
    const cluster = fourBrokers();
    const rejected = await cluster.run(['cluster', 'balance', '--rate', '1MiB']);
    expect(rejected.code).toBe(2);
    expect(rejected.err).toContain('broker 1: 4 -> 3 replicas, 4 -> 1 preferred leader\n');
    expect(rejected.err).toContain('broker 4: 0 -> 3 replicas, 0 -> 1 preferred leader\n  0 B -> 6.0 KiB stored\n');
    expect(rejected.err).toContain('3 new replicas, 0 records (6.0 KiB) to copy');
    expect((await cluster.run(['cluster', 'balance', '--rate', '1MiB', '--dry-run'])).code).toBe(0);
    expect(calls(cluster)).toEqual([]);
    expect((await cluster.run(['cluster', 'balance', '--rate', '1MiB', '-y'])).code).toBe(0);
    expect(calls(cluster)).toEqual([
      'reassignment.throttled.rate=1048576',
      'AlterPartitionReassignments',
      'reassignment.throttled.rate=',
      'ElectLeaders',
    ]);
    expect(await cluster.run(['cluster', 'balance'])).toMatchObject({
      code: 0,
      err: 'the plan leaves out disk space: a broker has not told its free space\nthere is nothing to move\n',
    });
  });

  test('exit code 4 names the partitions whose preferred leader the election has passed over', async () => {
    const cluster = fourBrokers();
    await cluster.run(['cluster', 'balance', '-y']);
    const passed = present(cluster.topics.get('orders')?.[1], 'the partition');
    Object.assign(passed, { leaderId: passed.replicas[1] });
    cluster.onChange = () => ({ metadataOffset: 2, outcomes: [] });
    expect(await cluster.run(['cluster', 'balance', '-y'])).toMatchObject({
      code: 4,
      err: expect.stringContaining('cannot lead now in 1 partition: orders/1'),
    });
  });

  test('exit code 4 after the moves, if the plan had to leave out the traffic', async () => {
    const cluster = fourBrokers();
    cluster.unreachablePath = ApiService.describeTraffic.path;
    const said = await cluster.run(['cluster', 'balance', '-y', '--timeout', '500ms']);
    expect(said).toMatchObject({ code: 4, err: expect.stringContaining('the plan leaves out traffic') });
    expect(calls(cluster)).toEqual(['AlterPartitionReassignments', 'ElectLeaders']);
  });

  test('prints the bytes left, and after Ctrl-C the moves keep their rate', async () => {
    const cluster = fourBrokers(true);
    const interrupt = new AbortController();
    let nowMs = 0;
    cluster.replicaBytes = (brokerId) => {
      if (brokerId !== 4 || cluster.changes.length === 0) return 3_072;
      nowMs = 10_000;
      setTimeout(() => interrupt.abort(), 50);
      return 1_024;
    };
    const said = await cluster.run(['cluster', 'balance', '--rate', '1000', '-y'], {
      signal: interrupt.signal,
      nowMs: () => nowMs,
    });
    expect(said.code).toBe(130);
    expect(said.err).toContain('3 partitions moving, 6.0 KiB to copy, time left unknown\n3 partitions still moving');
    expect(calls(cluster)).toEqual(['reassignment.throttled.rate=1000', 'AlterPartitionReassignments']);
  });

  test('leaves a cordoned broker empty, and is rejected while a broker is down', async () => {
    const cluster = fourBrokers();
    cluster.cordoned.add(4);
    expect((await cluster.run(['cluster', 'balance', '--dry-run'])).err).toContain(
      'broker 4: 0 -> 0 replicas, 0 -> 0 preferred leaders, cordoned',
    );
    cluster.fencedBroker = true;
    const said = await cluster.run(['cluster', 'balance', '-y']);
    expect([said.code, said.err, calls(cluster)]).toEqual([1, expect.stringContaining('broker 3 is not running'), []]);
  });
});

describe('broker remove', () => {
  test('keeps the cordons of data directories, also in its advice', async () => {
    const cluster = fourBrokers();
    cluster.fencedBroker = true;
    cluster.configs = [{ name: 'cordoned.log.dirs', value: '/b' }];
    expect((await cluster.run(['broker', 'remove', '3', '-y'])).err).toContain("config set 3 'cordoned.log.dirs=/b'");
    expect(calls(cluster)[0]).toBe('cordoned.log.dirs=/b,*');
  });

  test('cordons, empties and unregisters a broker that is down', async () => {
    const cluster = fourBrokers();
    cluster.fencedBroker = true;
    const said = await cluster.run(['broker', 'remove', '3', '-y']);
    expect([said.code, said.err]).toEqual([0, expect.stringContaining('done: 4 partitions\nbroker 3 is removed\n')]);
    expect(calls(cluster)).toEqual(['cordoned.log.dirs=*', 'AlterPartitionReassignments', 'UnregisterBroker']);
    expect(cluster.changes.at(-1)?.[1]).toEqual({ brokerId: 3, onlyIfEmpty: true });
  });

  test('a broker that keeps running is emptied and stays registered: exit code 3', async () => {
    const cluster = fourBrokers();
    let nowMs = 0;
    const said = await cluster.run(['broker', 'remove', '3', '-y'], { nowMs: () => (nowMs += 60_000) });
    expect([said.code, said.err]).toEqual([3, expect.stringContaining('broker 3 is empty, but still running')]);
    expect(calls(cluster)).toEqual(['cordoned.log.dirs=*', 'AlterPartitionReassignments']);
  });

  test.each<[string, (cluster: ScriptedCluster) => unknown, string]>([
    ['too few brokers', (cluster) => cluster.cordoned.add(4), 'orders/0 needs more brokers'],
    [
      'a partition without a leader',
      (cluster) => Object.assign(cluster.topics.get('orders')?.[2] ?? {}, { leaderId: -1 }),
      'orders/2 has no leader',
    ],
    [
      'another broker that is down',
      (cluster) => Object.assign(cluster, { fencedBroker: true }),
      'while broker 3 is not running',
    ],
  ])('is rejected with %s', async (_, prepare, message) => {
    const cluster = fourBrokers();
    prepare(cluster);
    const said = await cluster.run(['broker', 'remove', '2', '-y']);
    expect([said.code, said.err, calls(cluster)]).toEqual([1, expect.stringContaining(message), []]);
  });

  test('the question names the loss of a rack', async () => {
    const cluster = fourBrokers();
    cluster.racks.set(2, 'alone');
    expect((await cluster.run(['broker', 'remove', '2'])).err).toContain('4 partitions will be in FEWER RACKS');
  });
});

test('broker drain: cordons the broker if the controller balances replicas', async () => {
  const cluster = fourBrokers();
  cluster.configs = [{ name: 'auto.replica.rebalance.enable', value: 'true' }];
  expect((await cluster.run(['broker', 'drain', '1', '-y'])).code).toBe(0);
  expect(calls(cluster)).toEqual(['cordoned.log.dirs=*', 'AlterPartitionReassignments']);
});

test('broker drain: cordons the last broker of a zone, which the repair would fill again', async () => {
  const cluster = fourBrokers();
  cluster.configs = [{ name: 'auto.repair.enable', value: 'true' }];
  cluster.racks.set(1, 'alone');
  expect((await cluster.run(['broker', 'drain', '1', '-y'])).code).toBe(0);
  expect(calls(cluster)).toEqual(['cordoned.log.dirs=*', 'AlterPartitionReassignments']);
});

test.each([
  ['cordons a broker that the repair is giving replicas back to', 1, ['cordoned.log.dirs=*'], 'gets no new replicas'],
  ['warns that the repair may use any other broker', 2, [], 'the repair may put replicas on broker 1 again'],
])('broker drain: %s', async (_, repairedId, cordons, text) => {
  const cluster = fourBrokers();
  cluster.configs = [{ name: 'auto.repair.enable', value: 'true' }];
  cluster.problems = [ClusterProblem.create({ kind: 'repair-running', nodeIds: [repairedId] })];
  expect(await cluster.run(['broker', 'drain', '1', '-y'])).toMatchObject({
    code: 0,
    err: expect.stringContaining(text),
  });
  expect(calls(cluster)).toEqual([...cordons, 'AlterPartitionReassignments']);
});

test.each<[string, number, Partial<QuorumReplica>, string[] | 'rejected']>([
  ['the new directory at the old address gets the vote', 12, {}, ['RemoveVoter', 'AddVoter']],
  ['a run that ended after the removal is continued', 14, { nodeId: 14 }, ['AddVoter']],
  ['a voter without a new directory needs nothing', 13, {}, []],
  ['a directory that has gone silent is rejected', 14, { nodeId: 14, lastContactMs: 9_000 }, 'rejected'],
  ['a voter that answered after the observer stays', 12, { lastContactMs: 900 }, []],
  ['a voter that still answers at another address stays', 12, { address: 'other:19091' }, 'rejected'],
])('quorum replace: %s', async (_, id, observer, expected) => {
  const cluster = fourBrokers();
  const usual = {
    nodeId: 12,
    directoryId: 'new',
    address: '127.0.0.1:19091',
    logEndOffset: 500,
    lastContactMs: 5,
    behindMs: 0,
  };
  cluster.observers = [{ ...usual, ...observer }];
  const { code } = await cluster.run(['cluster', 'quorum', 'replace', '--id', `${id}`, '-y']);
  expect([code, calls(cluster)]).toEqual(expected === 'rejected' ? [1, []] : [0, expected]);
});

test.each([
  ['the same directory', 'dir-12', 0],
  ['another directory', 'new', 1],
])("quorum replace: the cluster's repair has made %s a voter meanwhile", async (_, directoryId, expected) => {
  const cluster = fourBrokers();
  const address = '127.0.0.1:19091';
  cluster.observers = [{ nodeId: 12, directoryId, address, logEndOffset: 500, lastContactMs: 5, behindMs: 0 }];
  cluster.onChange = (path) => {
    throw new RequestError(path === ApiService.addVoter.path ? 'DUPLICATE_VOTER' : 'VOTER_NOT_FOUND', 'too late');
  };
  const { code } = await cluster.run(['cluster', 'quorum', 'replace', '--id', '12', '-y']);
  expect([code, calls(cluster)]).toEqual([expected, ['RemoveVoter', 'AddVoter']]);
  expect(cluster.changes[0]?.[1]).toMatchObject({ isReplaced: true });
});

test('cluster health: asks for the problems once, also if a broker is fenced', async () => {
  const cluster = fourBrokers();
  cluster.fencedBroker = true;
  expect([(await cluster.run(['cluster', 'health'])).code, cluster.problemRequestCount]).toEqual([3, 1]);
});

test('copy progress: the time left follows the last 30 s, and is unknown while the backlog grows', () => {
  const progress = new CopyProgress();
  const at = (seconds: number, mib: number | null): string =>
    progress.update({ partitions: 2, bytesLeft: mib === null ? null : mib * 2 ** 20 }, seconds * 1000).text;
  expect([at(0, 10_000), at(10, 9_000), at(20, null), at(50, 8_960), at(90, 9_000)]).toEqual([
    '2 partitions moving, 9.8 GiB to copy, time left unknown',
    '2 partitions moving, 8.8 GiB to copy, 100.0 MiB/s, 90 s left',
    '2 partitions moving, sizes unknown',
    '2 partitions moving, 8.8 GiB to copy, 1.0 MiB/s, 2 h 30 min left',
    '2 partitions moving, 8.8 GiB to copy, time left unknown',
  ]);
});

test('rate: units are those of bytes, and anything else is rejected', () => {
  expect(['800', '1.5KiB', '2MB/s', '1GiB'].map(bytesPerSecond)).toEqual([800, 1_536, 2e6, 2 ** 30]);
  for (const text of ['', '0', '-1', '5Mb', '5M', '1e3', '9'.repeat(20)])
    expect(() => bytesPerSecond(text), text).toThrow('bytes per second');
});

describe('units', () => {
  /** Brokers 3 and 4 are a unit, and broker 5 is empty. */
  function withUnit(): ScriptedCluster {
    const cluster = fourBrokers();
    cluster.brokerIds = [1, 2, 3, 4, 5];
    cluster.units.set(3, 3).set(4, 3);
    return cluster;
  }

  const holders = ({ changes }: ScriptedCluster): Set<number> =>
    new Set(
      changes
        .flatMap(([, request]) => (request as Partial<AlterPartitionReassignmentsRequest>).reassignments ?? [])
        .flatMap(({ replicas }) => replicas?.brokerIds ?? []),
    );

  test('broker list has their column only if there are any', async () => {
    expect((await withUnit().run(['broker', 'list'])).out).toMatch(/ID +UNIT +STATE.*\n +4 +3 +active/s);
    expect((await fourBrokers().run(['broker', 'list'])).out).not.toContain('UNIT');
  });

  test.each([
    ['4 --unit', [1, 2, 5]],
    ['3 5', [1, 2, 4]],
    ['1', [2, 3, 5]],
  ])('broker drain %s leaves the replicas on %j', async (words, expected) => {
    const cluster = withUnit();
    expect((await cluster.run(['broker', 'drain', ...words.split(' '), '--yes'])).code).toBe(0);
    expect(holders(cluster)).toEqual(new Set(expected));
  });

  test.each([
    ['broker drain 1 5', 'the shards of a unit count as one broker'],
    ['broker drain 1 --unit', 'broker 1 is not a shard of a unit'],
    ['reassign apply orders/0 --replicas 1,3,4', 'brokers 3 and 4, which are shards of unit 3'],
  ])('%s is rejected', async (words, text) => {
    const cluster = withUnit();
    expect((await cluster.run([...words.split(' '), '--yes'])).err).toContain(text);
    expect(cluster.changes).toEqual([]);
  });
});
