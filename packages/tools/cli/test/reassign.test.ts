import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorNumber } from '@moldau/base';
import { type AlterPartitionReassignmentsRequest, ApiService } from '@moldau/proto';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Said } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

/** Four brokers; `orders` has two partitions on brokers 1, 2 and 3, and two records. Reassignments complete at once. */
function fourBrokers(): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.brokerIds = [1, 2, 3, 4];
  cluster.configs = [];
  Object.assign(cluster.addTopic('orders', 2)[0] ?? {}, { endOffset: 2 });
  cluster.addTopic('prices', 1);
  cluster.onChange = (path, request) => {
    expect(path).toBe(ApiService.alterPartitionReassignments.path);
    const { reassignments } = request as AlterPartitionReassignmentsRequest;
    for (const { topic, partition, replicas } of reassignments) {
      const found = cluster.topics.get(topic)?.[partition];
      if (found !== undefined && replicas !== undefined) found.replicas = replicas.brokerIds;
    }
    return { metadataOffset: 1, outcomes: reassignments.map(() => ({ errorCode: 0, message: '' })) };
  };
  return cluster;
}

/** State after a move from broker 1 to broker 4 has started. */
function begin(cluster: ScriptedCluster): void {
  const [first] = cluster.topics.get('orders') ?? [];
  Object.assign(first ?? {}, { replicas: [4, 2, 3, 1], addingReplicas: [4], removingReplicas: [1] });
}

function asked(cluster: ScriptedCluster): unknown[] {
  return cluster.changes.flatMap(([, request]) =>
    (request as AlterPartitionReassignmentsRequest).reassignments.map(({ topic, partition, replicas }) => [
      `${topic}/${partition}`,
      replicas?.brokerIds,
    ]),
  );
}

function items({ out }: Said): Record<string, unknown>[] {
  return (JSON.parse(out) as { items: Record<string, unknown>[] }).items;
}

describe('reassign apply', () => {
  test('shows the plan, then asks with no as the default', async () => {
    const cluster = fourBrokers();
    const argv = ['reassign', 'apply', 'orders/0', '--brokers', '2,3,4'];
    const answered = await cluster.run(argv, { terminal: true, stdin: '\n' });
    expect(answered.code).toBe(2);
    expect(answered.out).toMatchInlineSnapshot(`
      "TOPIC   PARTITION  FROM   TO     ADDS  REMOVES  RECORDS     SIZE
      orders          0  1,2,3  4,2,3  4     1              2  2.0 KiB
      "
    `);
    expect(answered.err).toContain(
      'this changes 1 partition: 1 new replica, 2 records (2.0 KiB) to copy. To undo it, use reassign cancel',
    );
    const rejected = await cluster.run(argv);
    expect([rejected.code, rejected.err]).toEqual([2, expect.stringContaining('add -y')]);
    const tried = await cluster.run([...argv, '--dry-run', '-o', 'json']);
    expect([tried.code, tried.err]).toEqual([0, 'nothing was changed: --dry-run\n']);
    expect(items(tried)).toMatchObject([{ topic: 'orders', partition: 0, adding: [4], removing: [1], records: 2 }]);
    expect(cluster.changes).toEqual([]);
    const done = await cluster.run([...argv, '-y']);
    expect([done.code, done.err]).toEqual([
      0,
      'started: 1 partition; see the progress with npx moldau reassign status\n',
    ]);
    expect(asked(cluster)).toEqual([['orders/0', [4, 2, 3]]]);
  });

  test.each<[string, string[], unknown[]]>([
    [
      'to exactly these',
      ['orders', '--replicas', '3,4'],
      [
        ['orders/0', [3, 4]],
        ['orders/1', [3, 4]],
      ],
    ],
    ['to fewer replicas, evenly over all brokers', ['orders/1', '-r', '2'], [['orders/1', [4, 2]]]],
    ['to one more replica', ['prices', '-r', '4'], [['prices/0', [1, 2, 3, 4]]]],
    ['only the preferred leader', ['prices', '--replicas', '2,1,3'], [['prices/0', [2, 1, 3]]]],
    ['nothing if the replicas are even', ['prices'], []],
  ])('apply: moves %s', async (_, argv, expected) => {
    const cluster = fourBrokers();
    const { code } = await cluster.run(['reassign', 'apply', ...argv, '-y']);
    expect([code, asked(cluster)]).toEqual([0, expected]);
  });

  test.each<[string, string[], number, string]>([
    ['an unknown broker', ['orders', '--brokers', '1,9'], 2, 'there is no broker 9'],
    ['a repeated broker', ['orders', '--replicas', '1,2,1'], 2, 'broker 1 is given twice'],
    ['too few brokers', ['orders', '--brokers', '1,2'], 1, 'orders/0 needs more brokers'],
    ['--replicas with another target', ['orders', '--replicas', '1,2', '-r', '2'], 2, '--replicas cannot be used'],
    ['an unknown partition', ['orders/7'], 2, 'topic orders has partitions 0 to 1, not 7'],
    ['an unknown topic', ['ordres'], 1, 'topic ordres does not exist'],
    ['ids that are not numbers', ['orders', '--brokers', 'all'], 2, 'whole number'],
  ])('apply: %s is rejected', async (_, argv, code, message) => {
    const cluster = fourBrokers();
    const said = await cluster.run(['reassign', 'apply', ...argv, '-y']);
    expect(said.err).toContain(message);
    expect(said.code).toBe(code);
    expect(cluster.changes).toEqual([]);
  });

  test('a broker that is not running gets no new replicas', async () => {
    const cluster = fourBrokers();
    cluster.fencedBroker = true;
    const [prices] = cluster.topics.get('prices') ?? [];
    Object.assign(prices ?? {}, { replicas: [1, 2], isr: [1, 2] });
    const said = await cluster.run(['reassign', 'apply', 'prices', '--replicas', '1,3', '-y']);
    expect([said.code, said.err]).toEqual([2, expect.stringContaining('broker 3 is not running')]);
    await cluster.run(['reassign', 'apply', 'prices', '-r', '3', '-y']);
    expect(asked(cluster)).toEqual([['prices/0', [1, 2, 4]]]);
  });

  test('a rejected move is an error with exit code 1; the others start', async () => {
    const cluster = fourBrokers();
    const full = { errorCode: errorNumber('INVALID_REPLICA_ASSIGNMENT'), message: 'not there' };
    cluster.onChange = () => ({ metadataOffset: 1, outcomes: [{ errorCode: 0, message: '' }, full] });
    const said = await cluster.run(['reassign', 'apply', 'orders', '--replicas', '4,2,3', '-y']);
    expect(said.code).toBe(1);
    expect(said.err).toContain('error: orders/1: not there');
    expect(said.err).toContain('started: 1 partition');
  });
});

describe('reassign apply --wait', () => {
  test('ends when all have moved', async () => {
    const cluster = fourBrokers();
    const said = await cluster.run(['reassign', 'apply', 'orders', '--replicas', '4,2,3', '-y', '--wait']);
    expect([said.code, said.err]).toEqual([0, 'done: 2 partitions\n']);
  });

  test('ends with exit code 1 if another client changed a move', async () => {
    const cluster = fourBrokers();
    cluster.onChange = () => ({ metadataOffset: 1, outcomes: [{ errorCode: 0, message: '' }] });
    const said = await cluster.run(['reassign', 'apply', 'prices', '--replicas', '4,2,3', '-y', '--wait']);
    expect(said.code).toBe(1);
    expect(said.err).toContain('the partition is on 1,2,3, not on 4,2,3');
  });

  test('Ctrl-C ends the wait; a note says that the moves continue', async () => {
    const cluster = fourBrokers();
    const interrupt = new AbortController();
    cluster.onChange = () => {
      begin(cluster);
      setTimeout(() => interrupt.abort(), 50);
      return { metadataOffset: 1, outcomes: [{ errorCode: 0, message: '' }] };
    };
    const argv = ['reassign', 'apply', 'orders/0', '--replicas', '4,2,3', '-y', '--wait'];
    const said = await cluster.run(argv, { signal: interrupt.signal });
    expect(said.code).toBe(130);
    expect(said.err).toContain('1 partition still moving; the moves continue');
    expect(cluster.changes).toHaveLength(1);
  });
});

test('broker drain: moves the replicas of this broker and no others', async () => {
  const cluster = fourBrokers();
  const [prices] = cluster.topics.get('prices') ?? [];
  Object.assign(prices ?? {}, { replicas: [2, 3] });
  expect((await cluster.run(['broker', 'drain', '9', '-y'])).err).toContain('there is no broker 9');
  const said = await cluster.run(['broker', 'drain', '1', '-y', '--wait']);
  expect([said.code, said.err]).toEqual([0, 'done: 2 partitions\n']);
  expect(asked(cluster)).toEqual([
    ['orders/0', [4, 2, 3]],
    ['orders/1', [4, 2, 3]],
  ]);
  expect((await cluster.run(['broker', 'drain', '1', '-y'])).err).toBe('there is nothing to move\n');
});

test('reassign apply --wait: waits for the same moves of an earlier run', async () => {
  const cluster = fourBrokers();
  begin(cluster);
  const [first] = cluster.topics.get('orders') ?? [];
  // The move ends when the command asks how far it is.
  cluster.replicaBytes = () => {
    Object.assign(first ?? {}, { replicas: [4, 2, 3], addingReplicas: [], removingReplicas: [] });
    return 1;
  };
  const { code, err } = await cluster.run(['reassign', 'apply', 'orders/0', '--replicas', '4,2,3', '--wait']);
  expect([code, err]).toEqual([0, 'the moves are already under way\ndone: 1 partition\n']);
});

test('reassign status: reassignments in progress, with the number of replicas that caught up', async () => {
  const cluster = fourBrokers();
  expect((await cluster.run(['reassign', 'status'])).err).toBe('no reassignment is in progress\n');
  begin(cluster);
  let looks = 0;
  cluster.replicaBytes = (brokerId) => (brokerId === 4 ? ++looks : 10) * 2 ** 20;
  expect(await cluster.run(['reassign', 'status'], { nowMs: () => looks * 2_000 })).toMatchInlineSnapshot(`
    {
      "code": 0,
      "err": "1 partition moving, 8.0 MiB to copy, 512.0 KiB/s, 16 s left
    ",
      "out": "TOPIC   PARTITION  LEADER  TARGET  ADDS  REMOVES  CAUGHT-UP      SIZE  TO-COPY
    orders          0       1  4,2,3   4     1              0/1  10.0 MiB  9.0 MiB
    ",
    }
  `);
  expect(items(await cluster.run(['reassign', 'status', 'prices', '-o', 'json']))).toEqual([]);
});

describe('reassign cancel', () => {
  test('shows the old and new replicas, asks, and cancels', async () => {
    const cluster = fourBrokers();
    begin(cluster);
    const said = await cluster.run(['reassign', 'cancel', '--all', '-y']);
    expect(said).toMatchInlineSnapshot(`
      {
        "code": 0,
        "err": "cancelled: 1 partition
      ",
        "out": "TOPIC   PARTITION  FROM   TO
      orders          0  4,2,3  2,3,1
      ",
      }
    `);
    expect(asked(cluster)).toEqual([['orders/0', undefined]]);
    const other = await cluster.run(['reassign', 'cancel', 'orders/1', 'prices', '-y']);
    expect([other.code, other.err]).toEqual([0, 'none of these partitions is being reassigned\n']);
    expect((await cluster.run(['reassign', 'cancel', 'orders'])).code).toBe(2);
    expect(cluster.changes).toHaveLength(1);
  });

  test.each([[['orders', '--all']], [[]]])('%j is wrong usage', async (argv) => {
    const said = await fourBrokers().run(['reassign', 'cancel', ...argv]);
    expect([said.code, said.err]).toEqual([2, expect.stringContaining('or use --all')]);
  });
});

describe("reassign: Kafka's files", () => {
  const planOf = (...partitions: object[]): string => JSON.stringify({ version: 1, partitions });
  const FIRST = { topic: 'orders', partition: 0, replicas: [4, 2], log_dirs: ['any', 'any'] };
  const PLAN = planOf(FIRST, { topic: 'prices', partition: 0, replicas: [1] });
  const MOVED = [
    ['orders/0', [4, 2]],
    ['prices/0', [1]],
  ];

  function run(cluster: ScriptedCluster, command: string, text: string): Promise<Said> {
    const directory = mkdtempSync(join(tmpdir(), 'moldau-plan-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, 'plan.json'), text);
    return cluster.run([...command.split(' '), join(directory, 'plan.json'), '-y']);
  }

  test.each([
    ['apply', PLAN, MOVED],
    ['apply -f', PLAN, MOVED],
    [
      'apply --reassignment-json-file',
      `Current partition replica assignment\n${planOf({ ...FIRST, replicas: [1, 2] })}\n\nProposed partition reassignment configuration\n${PLAN}\n`,
      MOVED,
    ],
    [
      'apply -f',
      `Current partition replica assignment\n\n${PLAN}\n\nSave this to use as the --reassignment-json-file option during rollback\nSuccessfully started partition reassignment for orders-0\n`,
      MOVED,
    ],
    ['apply --replicas 4 -f', '{"version":1,"topics":[{"topic":"prices"}]}', [['prices/0', [4]]]],
  ])('%s (%#)', async (command, text, expected) => {
    const cluster = fourBrokers();
    const { code } = await run(cluster, `reassign ${command}`, text);
    expect([code, asked(cluster)]).toEqual([0, expected]);
  });

  test('cancel and leader elect take the partitions of a plan', async () => {
    const cluster = fourBrokers();
    begin(cluster);
    expect((await run(cluster, 'reassign cancel -f', PLAN)).code).toBe(0);
    expect(asked(cluster)).toEqual([['orders/0', undefined]]);
    const elected = await run(cluster, 'leader elect --dry-run -o json -f', planOf({ topic: 'orders', partition: 1 }));
    expect(items(elected)).toMatchObject([{ topic: 'orders', partition: 1 }]);
  });

  test.each([
    ['-f', planOf(FIRST, FIRST), 'has orders/0 twice'],
    ['-f', planOf({ ...FIRST, partition: 2 }), 'partitions 0 to 1, not 2'],
    ['-f', planOf({ ...FIRST, replicas: [9] }), 'there is no broker 9'],
    ['-f', planOf({ ...FIRST, replicas: [] }), 'gives no replicas for some'],
    ['-f', planOf({ ...FIRST, log_dirs: ['/data'] }), 'one entry of log_dirs for each replica'],
    ['-r 2 -f', PLAN, 'the plan gives the replicas'],
  ])('apply %s %s is rejected', async (options, text, message) => {
    const cluster = fourBrokers();
    expect(await run(cluster, `reassign apply ${options}`, text)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
    expect(cluster.changes).toEqual([]);
  });
});
