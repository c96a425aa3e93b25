import { type Ports, present } from '@moldau/base';
import {
  type Client,
  type Consumer,
  type Diagnosis,
  type GroupOptions,
  type GroupProtocolName,
  type ProblemFilter,
  string,
} from '@moldau/client';
import { ApiService, SendReportsRequest, WorkReport } from '@moldau/proto';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../src/group-world.ts';
import { clientMachine, sleep } from '../../src/workloads/client-machine.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import { BROKER_IDS, brokerAddress, brokerHost, CONTROLLER_IDS, controllerHost } from '../../src/world/names.ts';
import { bootstrapBrokers, bootstrapKafka } from '../../src/world/nodes.ts';

const CALM = {
  keepsTimeline: true,
  wrongClockMs: 0,
  logDirectories: 1,
  reassignEveryMs: 0,
  groups: 1,
  quickGroups: true,
};
const HOUR_MS = 3_600_000;
const LATENCY = { startMs: 200, endMs: 201 };
const ALL_WELL = { problems: [], unchecked: [] };

class ProblemWorld extends GroupWorld {
  /** @param speed how many times faster than by default the rules run */
  static async open(speed: number, protocol: GroupProtocolName = 'classic', logDirectories = 1): Promise<ProblemWorld> {
    const world = new ProblemWorld(1, protocol, { ...CALM, logDirectories, seriesStepMs: 10_000 / speed });
    await world.open(2);
    const wait = {
      type: 'cluster',
      name: '',
      setting: 'group.normal.wait.ms',
      value: String(120_000 / speed),
    } as const;
    if (speed > 1) await world.asAdmin((client) => client.admin().alterConfigs([wait]));
    return world;
  }

  broker(id: number) {
    return present(this.world.brokers.get(id), 'a broker');
  }

  start(
    host: string,
    program: (client: Client, ports: Ports) => Promise<unknown>,
    bootstrap?: readonly string[],
  ): void {
    clientMachine(
      this.world,
      host,
      (client, ports) => {
        program(client, ports).catch((error: unknown) => this.world.fail(error));
      },
      bootstrap,
    ).start();
  }

  diagnose(filter: ProblemFilter = {}): Promise<Diagnosis> {
    return this.asAdmin((client) => client.admin().diagnose(filter));
  }

  async told(filter: ProblemFilter = {}): Promise<string[]> {
    const { problems } = await this.diagnose(filter);
    return problems.map(({ kind, subject, affected }) =>
      [kind, subject?.name, ...affected.map(({ name }) => name)].join(' '),
    );
  }

  /** Returns the problems in the metrics of broker 3, on which the alerts rest. */
  async scraped(): Promise<string[]> {
    const samples = await this.asAdmin(async () => (await this.broker(3).node?.metrics.details?.()) ?? []);
    return [...samples].flatMap(({ name, labels }) =>
      name === 'moldau_problem' ? `${labels['kind']} ${labels['name']}` : [],
    );
  }

  set(setting: string, value: string): Promise<unknown> {
    return this.asAdmin((client) => client.admin().alterConfigs([{ type: 'cluster', name: '', setting, value }]));
  }

  /** Sends each value in a transaction of its own. Those that begin with `aborted` are aborted. */
  async transact(values: readonly (readonly [partition: number, value: string])[]): Promise<void> {
    await this.asAdmin(async (client) => {
      const producer = client.producer({ transactionalId: 'writer', value: string() });
      const abort = new Error('abort');
      for (const [partition, value] of values) {
        const sent = producer.transaction(async (open) => {
          await open.send('t', { partition, value });
          if (value.startsWith('aborted')) throw abort;
        });
        await sent.catch((error: unknown) => expect(error).toBe(abort));
      }
    });
  }

  leaveAtStart(groupIds: readonly string[]): Promise<unknown> {
    const offsets = [{ topic: 't', partition: 0, offset: 0n }];
    return this.asAdmin((client) => Promise.all(groupIds.map((id) => client.admin().alterGroupOffsets(id, offsets))));
  }
}

test('problems: two groups are six minutes behind while nothing is written, also after their coordinator died', async () => {
  const world = await ProblemWorld.open(1);
  const [stuck, gone] = [world.join('stuck'), world.join('gone', { group: 'h' })];
  await world.until(() => stuck.owned.size + gone.owned.size === 4, 'the assignments');
  await world.write('t', 'first');
  await world.run(120_000);
  expect(await world.diagnose()).toMatchObject(ALL_WELL);
  await world.close(gone);
  stuck.workMs = HOUR_MS;
  await world.write('t', 'poison');
  await world.run(140_000);
  expect((await world.diagnose({ groupId: 'g' })).problems).toMatchObject([
    {
      cause: expect.stringMatching(/^consumer stuck on .* is assigned partition t\/0/),
      record: { topic: 't', partition: 0, offset: 1n },
    },
  ]);
  await world.run(220_000);
  expect((await world.told()).sort()).toEqual(['group-stalled g', 'group-stalled h']);
  const [before] = (await world.diagnose({ groupId: 'h' })).problems;
  expect(before).toMatchObject({ severity: 'error', cause: expect.stringContaining('no consumer runs') });

  world.broker((await world.asAdmin((client) => client.admin().describeGroup('h'))).coordinatorId).kill();
  const about = { kind: 'group', name: 'h' } as const;
  for (let round = 0; round < 20; round++) {
    expect(await world.diagnose({ about })).not.toMatchObject(ALL_WELL);
    await world.run(2_000);
  }
  const [after] = (await world.diagnose({ about })).problems;
  expect(Math.abs((after?.sinceMs ?? 0) - (before?.sinceMs ?? 0))).toBeLessThan(15_000);
});

test('problems: an open transaction is the one problem of the group that it blocks, and its abort leaves none', async () => {
  const world = await ProblemWorld.open(10, 'consumer');
  await world.shared([world.join('reader', { isolation: 'read-committed' })], 2);
  await world.write('t', 'first');
  world.start('shop', async (client, ports) => {
    await client
      .producer({ transactionalId: 'shop', value: string(), transactionTimeoutMs: 20_000 })
      .transaction(async (open) => {
        await open.send('t', { value: 'v', partition: 0 });
        await sleep(ports, HOUR_MS);
      });
  });
  await world.run(18_000);
  expect(await world.told()).toEqual(['transaction-hanging shop g']);
  await world.run(8_000);
  expect(await world.diagnose()).toMatchObject(ALL_WELL);
});

test('problems: a record is named only if its consumer has told it, and markers and aborted records do not count', async () => {
  const world = await ProblemWorld.open(10);
  const groups = ['classic', 'consumer', 'kafka'] as const;
  await world.leaveAtStart(groups);
  await world.transact([
    [0, 'fine'],
    [1, 'fine'],
  ]);
  const kafka = bootstrapKafka().map((address) => `kafka://${address}`);
  for (const group of groups) {
    const groupProtocol = group === 'consumer' ? group : 'classic';
    const handle = ({ value }: { readonly value: string | null }): void => {
      if (value === 'poison') throw new Error('bad');
    };
    const options = { group, groupProtocol, topics: ['t'], value: string(), from: 'earliest' } as const;
    world.start(
      group,
      (client) => client.consumer(options).run(handle, { retries: 1000 }),
      group === 'kafka' ? kafka : undefined,
    );
  }
  await world.run(10_000);
  await world.transact([
    [1, 'poison'],
    [0, 'aborted'],
    [0, 'fine'],
    [0, 'fine'],
  ]);
  await world.run(24_000);
  for (const groupId of groups) {
    const { problems } = await world.diagnose({ groupId });
    const record = groupId === 'kafka' ? undefined : { topic: 't', partition: 1, offset: 2n };
    expect(problems).toMatchObject([{ summary: `group ${groupId} stands still, with 3 records of t waiting`, record }]);
    expect(problems[0]?.nextStep.includes('past the record')).toBe(record !== undefined);
  }
  const { partitions } = await world.asAdmin((client) => client.admin().describeGroup('classic', { lagRecords: true }));
  expect(partitions.map(({ lagRecords }) => lagRecords)).toEqual([2n, 1n].map((count) => ({ count, isExact: true })));
});

test('problems: a group before many aborted transactions has read everything', async () => {
  const world = await ProblemWorld.open(10);
  await world.leaveAtStart(['g']);
  await world.transact(Array.from({ length: 20 }, () => [0, 'aborted'] as const));
  await world.run(15_000);
  expect(await world.diagnose()).toMatchObject(ALL_WELL);
  await world.write('t', 'committed');
  await world.run(6_000);
  expect(await world.told()).toEqual([]);
  await world.run(8_000);
  expect((await world.diagnose()).problems).toMatchObject([{ summary: expect.stringContaining('with 1 record of t') }]);
});

test.each(['classic', 'consumer'] as const)(
  'problems: a %s group that was used once and left is a note',
  async (protocol) => {
    const world = await ProblemWorld.open(10, protocol);
    const reader = world.join('reader');
    await world.shared([reader], 2);
    await world.write('t', 'first');
    await world.run(1_000);
    await world.close(reader);
    await world.write('t', 'second');
    await world.run(15_000);
    expect(await world.diagnose()).toMatchObject({
      ...ALL_WELL,
      notes: [{ kind: 'group-unused', subject: { name: 'g' } }],
    });
  },
);

test('problems: a consumer that hangs at its first record is found', async () => {
  const world = await ProblemWorld.open(10);
  const reader = world.join('reader', { autoCommit: false });
  await world.shared([reader], 2);
  await world.run(2_000);
  await world.write('t', 'first');
  await world.run(15_000);
  expect((await world.diagnose()).problems).toMatchObject([
    { cause: expect.stringContaining('commits no new offsets') },
  ]);
});

test('problems: each slow consumer is told where its time goes', async () => {
  const world = await ProblemWorld.open(10);
  const quota = { entity: { clientId: 'throttled' }, values: { consumer_byte_rate: 10_000 } };
  await world.asAdmin((client) => client.admin().alterQuotas([quota]));
  type Program = (consumer: Consumer, ports: Ports, client: Client) => Promise<unknown>;
  const expected: Record<string, unknown> = {};
  const add = (group: string, where: string, options: Partial<GroupOptions<never, never>>, program: Program): void => {
    expected[group] = expect.stringMatching(`consumer ${group} on \\S+ spends ([6-9]\\d|100)% of its time ${where}`);
    world.start(group, (client, ports) =>
      program(client.consumer({ ...options, group, topics: ['t'], autoCommitIntervalMs: 1_000 }), ports, client),
    );
    if (options.autoCommit !== false) return;
    for (const id of BROKER_IDS) world.world.network.setQuality(group, brokerHost(id), LATENCY);
  };
  const [handler, commits, manual] = ['in its handler', 'waiting for commits', { autoCommit: false }];
  add('loop', handler, {}, async (consumer, ports) => {
    for await (const _ of consumer) await sleep(ports, 500);
  });
  add('retrying', handler, { groupProtocol: 'consumer' }, (consumer) => {
    let attempts = 0;
    const handle = () => (attempts++ % 2 === 0 ? Promise.reject(new Error('again')) : undefined);
    return consumer.run(handle, { retries: 1, retryBackoffMs: 800 });
  });
  add('not-waiting', handler, manual, async (consumer, ports) => {
    let commit: Promise<void> | undefined;
    for await (const { offset } of consumer) {
      await sleep(ports, 450);
      await commit;
      commit = offset % 2n === 0n ? consumer.commit() : undefined;
    }
  });
  add('committing', commits, manual, async (consumer) => {
    for await (const _ of consumer) await consumer.commit();
  });
  add('at-most-once', commits, manual, (consumer) => consumer.run(() => undefined, { delivery: 'at-most-once' }));
  add('exactly-once', commits, manual, (consumer, ports, client) =>
    consumer.run(() => sleep(ports, 100), {
      delivery: 'exactly-once',
      producer: client.producer({ transactionalId: 'once' }),
    }),
  );
  add('throttled', 'waiting for fetches', { prefetchBytes: 0 }, (consumer) => consumer.run(() => undefined));
  add('buffering', 'paused', manual, async (consumer, ports) => {
    // As a stream application does, it works and commits beside its loop.
    for await (const { topic, partition, offset } of consumer) {
      consumer.pause();
      sleep(ports, 10)
        .then(() => consumer.commit([{ topic, partition, offset: offset + 1n }]))
        .then(
          () => consumer.resume(),
          (error: unknown) => world.world.fail(error),
        );
    }
  });
  // The reports at the end must not cover the start of the consumers.
  await world.run(20_000);
  world.start('writer', async (client, ports) => {
    const producer = client.producer({ value: string() });
    const value = 'x'.repeat(6_000);
    for (;;) await Promise.all([producer.send('t', { partition: 0, value }), sleep(ports, 200)]);
  });
  await world.run(28_000);
  const { problems } = await world.diagnose();
  expect(Object.fromEntries(problems.map(({ subject, cause }) => [subject?.name, cause]))).toEqual(expected);
  expect(new Set(problems.map(({ kind }) => kind))).toEqual(new Set(['group-behind']));
  expect(problems.find(({ subject }) => subject?.name === 'committing')?.nextStep).toMatch(/^commit less often/);
});

test('problems: a poison job and a queue without workers are found, and a delayed job is none', async () => {
  const world = await ProblemWorld.open(10);
  await world.run(3_000);
  world.start('workers', async (client) => {
    const idle = client.worker('t', { group: 'idle' }, () => undefined);
    const failing = client.worker('t', { group: 'failing', retries: 0 }, () => Promise.reject(new Error('poison')));
    await Promise.all([idle.ready, failing.ready]);
    await idle.close();
    await client.producer({ value: string() }).send('t', { value: 'later' }, { delay: '1h' });
  });
  await world.run(20_000);
  expect(await world.diagnose()).toMatchObject(ALL_WELL);
  await world.write('t', 'now');
  await world.run(15_000);
  expect(await world.told()).toEqual(['queue-aging idle', 'dead-letters-growing failing', 'jobs-failed failing']);
});

test('problems: a failed sink is not also a stuck group, and a paused sink or a nightly job is nothing', async () => {
  const world = await ProblemWorld.open(10);
  await world.leaveAtStart(['of-failed', 'of-paused', 'nightly']);
  await world.asAdmin((client) =>
    client.admin().alterConfigs([{ type: 'group', name: 'nightly', setting: 'normal.wait.ms', value: '90000000' }]),
  );
  await world.write('t', 'first');
  await world.run(15_000);
  await world.asAdmin((_, { rpc }) => {
    const reports = ['failed', 'paused'].map((state) =>
      WorkReport.create({ name: state, groupId: `of-${state}`, tasks: [{ id: '0', state, sinceMs: 1, reason: '' }] }),
    );
    const request = SendReportsRequest.create({ kind: 'connector', owner: 'w', instance: 'i', sequence: 1, reports });
    const channel = rpc.connect(bootstrapBrokers()[0] ?? '', { purpose: 'client', clientId: 'w' });
    return channel.call(ApiService.sendReports, request, { timeoutMs: 1_000 });
  });
  await world.run(100);
  expect(await world.told()).toEqual(['task-failed failed of-failed']);
});

test('problems: rolling restarts leave none, but three crashes and a silent controller do', async () => {
  const world = await ProblemWorld.open(10);
  world.join('reader');
  world.produce(500);
  const restart = async (id: number, how: 'stop' | 'kill'): Promise<void> => {
    world.broker(id)[how](() => undefined);
    await world.run(3_000);
    expect((await world.told()).join()).not.toContain('group-');
    world.broker(id).start();
    await world.until(() => livenessProblems(world.world).length === 0, 'a whole cluster');
  };
  for (const id of [1, 2, 3, 1, 1]) await restart(id, 'stop');
  await world.run(9_000);
  expect(await world.diagnose()).toMatchObject(ALL_WELL);
  [...world.world.controllers.values()].find(({ node }) => !node?.inspect().active)?.process.pause();
  await world.run(6_000);
  expect(await world.told()).toEqual(['voter-silent ']);
  for (const { process } of world.world.controllers.values()) process.resume();
  for (const id of [2, 2, 2]) await restart(id, 'kill');
  expect(await world.told()).toEqual(['broker-flapping 2']);
  // As after the correction of clocks that were a day ahead.
  for (const { process } of world.world.brokers.values()) process.wallOffsetMs -= 86_400_000;
  expect(await world.told()).not.toContain('broker-flapping 2');
});

test.each([
  [1, 'stop the broker, and replace the disk'],
  [2, 'replace-directory 2 /broker/log-1'],
])(
  'problems: a demoted broker with %i disks is named with its sick part, and no healthy one is blamed',
  async (disks, advice) => {
    const world = await ProblemWorld.open(10, 'classic', disks);
    world.produce(100);
    const heal = world.broker(2).disk.hang({ path: '/broker/log-1' });
    await world.run(4_000);
    const { problems } = await world.diagnose();
    expect(problems[0]).toMatchObject({ kind: 'broker-demoted', cause: expect.stringContaining('/broker/log-1') });
    expect(new Set(problems.flatMap(({ nodeIds }) => nodeIds))).toEqual(new Set([2]));
    const { brokers } = await world.asAdmin((client) => client.admin().describeCluster());
    expect(brokers.map(({ demotedFor }) => demotedFor)).toEqual([undefined, problems[0]?.cause, undefined]);
    expect(await world.scraped()).toEqual(['broker-demoted 2']);
    await world.run(8_000);
    expect((await world.diagnose()).problems.find(({ kind }) => kind === 'disk-stalled')).toMatchObject({
      cause: expect.stringMatching(/has not answered for 1\d s/),
      nextStep: expect.stringContaining(advice),
    });
    heal();
    await world.until(() => livenessProblems(world.world).length === 0, 'a whole cluster');
    expect(await world.told()).toEqual([]);
  },
);

test.each<[string, number[], Record<string, string>]>([
  ['most disks hang', [1, 2], {}],
  ['demotions are off', [2], { 'broker.stall.time.max.ms': '0' }],
  ['the partitions need the demoted broker', [2], { 'min.insync.replicas': '3' }],
])('problems: a sick disk is named with the partitions that wait for it if %s', async (_, ids, configs) => {
  const world = await ProblemWorld.open(10);
  for (const [setting, value] of Object.entries({ ...configs, 'replica.lag.time.max.ms': '30000' }))
    await world.set(setting, value);
  world.produce(100);
  await world.run(1_000);
  const heals = ids.map((id) => world.broker(id).disk.hang());
  await world.run(4_000);
  const stalled = (await world.diagnose()).problems.filter(({ kind }) => kind === 'disk-stalled');
  expect(stalled.flatMap(({ nodeIds }) => nodeIds).sort()).toEqual(ids);
  expect(stalled[0]).toMatchObject({ cause: expect.stringContaining('/broker/log-1'), topics: [{ topic: 't' }] });
  expect(await world.scraped()).toContain('disk-stalled 2');
  for (const heal of heals) heal();
  await world.run(9_000);
  expect(await world.told()).toEqual([]);
});

test.each(['voter-stalled', 'voter-unreachable'])('problems: a sick controller is named as %s', async (kind) => {
  const world = await ProblemWorld.open(10);
  const { controllers, network } = world.world;
  const [id, { disk }] = present(
    [...controllers].find(([, { node }]) => node?.inspect().active),
    'an active one',
  );
  if (kind === 'voter-stalled') disk.hang();
  await world.set('replica.lag.time.max.ms', '30000');
  if (kind === 'voter-unreachable')
    for (const each of BROKER_IDS) network.partition(controllerHost(id), brokerHost(each));
  await world.run(8_000);
  expect((await world.diagnose()).problems).toMatchObject([{ kind, nodeIds: [id] }]);
  await world.run(40_000);
  expect(await world.scraped()).toEqual([`${kind} ${id}`]);
});

test('problems: a node with a wrong clock is named until the clock is corrected', async () => {
  const world = await ProblemWorld.open(10);
  const [controllerId, controller] = present([...world.world.controllers].at(0), 'a controller');
  const broker = present(world.world.brokers.get(2), 'a broker');
  broker.process.wallOffsetMs -= 86_400_000;
  controller.process.wallOffsetMs += 60_000;
  await world.run(1_000);
  expect((await world.diagnose()).problems.map(({ summary }) => summary).sort()).toEqual([
    'the clock of broker 2 is about 24 h behind that of other nodes',
    `the clock of controller ${controllerId} is about 60 s ahead of that of other nodes`,
  ]);
  expect(await world.scraped()).toEqual(['clock-wrong 2', `clock-wrong ${controllerId}`]);
  broker.process.wallOffsetMs += 86_400_000 - 3_000;
  controller.process.wallOffsetMs -= 60_000;
  expect((await world.diagnose()).problems).toEqual([]);
});

test('problems: a sick broker that hears no controller tells of its own demotion', async () => {
  const world = await ProblemWorld.open(10);
  for (const id of CONTROLLER_IDS) world.world.network.partition(controllerHost(id), brokerHost(2), { oneWay: true });
  await world.run(6_000);
  const { problems } = await world.asAdmin((_, { rpc }) =>
    rpc
      .connect(brokerAddress(2), { purpose: 'control', clientId: 'test' })
      .call(ApiService.describeProblems, { subject: undefined, about: undefined }, { timeoutMs: 5_000 }),
  );
  expect(problems).toMatchObject([{ kind: 'no-active-controller' }, { kind: 'broker-demoted', nodeIds: [2] }]);
});

test('problems: the hanging disks of the controllers are named if none can be elected', async () => {
  const world = await ProblemWorld.open(10);
  const standbyIds: number[] = [];
  for (const [id, machine] of world.world.controllers) {
    machine.disk.hang();
    if (machine.node?.inspect().active) machine.process.pause();
    else standbyIds.push(id);
  }
  await world.run(15_000);
  const { problems } = await world.diagnose();
  expect(problems[0]?.kind).toBe('no-active-controller');
  const stalledIds = problems.flatMap(({ kind, nodeIds }) => (kind === 'voter-stalled' ? nodeIds : []));
  expect(stalledIds).not.toEqual([]);
  expect(standbyIds).toEqual(expect.arrayContaining(stalledIds));
});
