import { present } from '@moldau/base';
import type { Admin, Client, ClusterEvent, EventFilter, GroupProtocolName } from '@moldau/client';
import { expect, test } from 'vitest';
import { GroupWorld, type Reader } from '../../src/group-world.ts';
import type { SimOptions } from '../../src/options.ts';
import { clientMachine } from '../../src/workloads/client-machine.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import { brokerHost } from '../../src/world/names.ts';
import { bootstrapKafka } from '../../src/world/nodes.ts';

const CALM = {
  keepsTimeline: true,
  wrongClockMs: 0,
  logDirectories: 1,
  reassignEveryMs: 0,
  metadataSnapshotEntries: 10_000,
  groups: 1,
};

/** Partition p of the topic `t` is on all three brokers. */
class TimelineWorld extends GroupWorld {
  static async open(
    protocol: GroupProtocolName = 'classic',
    options: Partial<SimOptions> = {},
  ): Promise<TimelineWorld> {
    const world = new TimelineWorld(1, protocol, { ...CALM, quickGroups: true, ...options });
    await world.open(3);
    await world.whole();
    return world;
  }

  broker(id: number) {
    return present(this.world.brokers.get(id), 'a broker');
  }

  activeController() {
    const found = [...this.world.controllers].find(([, { node }]) => node?.inspect().active);
    return present(found, 'an active controller');
  }

  whole(): Promise<void> {
    return this.until(() => livenessProblems(this.world).length === 0, 'a whole cluster');
  }

  admin<T>(work: (admin: Admin) => Promise<T>): Promise<T> {
    return this.asAdmin((client) => work(client.admin()));
  }

  /** Returns the oldest first. */
  async events(filter: EventFilter = {}): Promise<ClusterEvent[]> {
    return (await this.admin((admin) => admin.describeEvents(filter))).events.toReversed();
  }

  async story(filter: EventFilter = {}): Promise<string[]> {
    return (await this.events(filter)).map(({ summary, cause }) => `${summary} <- ${cause}`);
  }

  async problems(): Promise<string[]> {
    const found = await this.admin((admin) => admin.describeProblems());
    return found.map(({ kind, summary, cause, partitionCount }) => `${kind} ${partitionCount}: ${summary} <- ${cause}`);
  }
}

test('timeline: a silent broker is demoted for its pings before it is fenced, and is reinstated', async () => {
  const world = await TimelineWorld.open();
  world.broker(2).process.pause();
  await world.run(6_000);
  world.broker(2).process.resume();
  await world.whole();
  const evidence = 'pings or replication between it and brokers 1, 3 stalled for 1.5 s; its heartbeats were late too';
  const kinds = ['broker-demoted', 'broker-reinstated', 'broker-fenced', 'leader-elected'] as const;
  expect((await world.story({ nodeId: 2, kinds })).slice(0, 4)).toEqual([
    `broker 2 was demoted <- ${evidence}`,
    expect.stringMatching(`^broker [13] became the leader in place of broker 2 <- broker 2 was demoted: ${evidence}$`),
    'broker 2 was fenced <- no heartbeat for 4 s',
    'broker 2 was reinstated <- it has been healthy for 2 s',
  ]);
});

test('timeline: without demotions, a silent broker is fenced for its heartbeats, and its return is told too', async () => {
  const world = await TimelineWorld.open('classic', { stallTimeMs: 0 });
  world.broker(2).process.pause();
  await world.run(6_000);
  const fenced = 'broker 2 was fenced: no heartbeat for 4 s';
  expect(await world.story({ nodeId: 2, kinds: ['broker-fenced', 'leader-elected'] })).toEqual([
    'broker 2 was fenced <- no heartbeat for 4 s',
    expect.stringMatching(`^broker [13] became the leader in place of broker 2 <- ${fenced}$`),
  ]);
  const [event] = await world.events({ kinds: ['broker-fenced'] });
  const problems = await world.admin((admin) => admin.describeProblems());
  expect(problems).toMatchObject([
    { kind: 'broker-fenced', cause: 'no heartbeat for 4 s', sinceMs: event?.timeMs, isSinceExact: true },
    // The other leaders have not waited for the fencing.
    { kind: 'under-replicated', cause: expect.stringMatching(/^it was 3 s behind/), partitionCount: 2 },
    {
      kind: 'under-replicated',
      cause: 'broker 2 went down: no heartbeat for 4 s',
      sinceMs: event?.timeMs,
      partitionCount: 1,
    },
  ]);
  const { unanswered } = await world.admin((admin) => admin.describeEvents());
  expect(unanswered).toEqual([{ nodeId: 2, role: 'broker', reason: 'it is fenced' }]);

  world.broker(2).process.resume();
  await world.run(8_000);
  expect(await world.problems()).toEqual([]);
  const partition = problems[2]?.topics[0]?.partitions[0];
  expect((await world.story({ topic: 't', partition })).slice(2)).toEqual([
    'broker 2 joined the ISR <- it has caught up with the leader',
    expect.stringMatching(/^broker 2 became the leader in place of broker . <- the preferred leader is in sync/),
  ]);
});

test('timeline: a killed broker leaves each ISR in one event, and a clean stop reads differently', async () => {
  const world = await TimelineWorld.open();
  const sinceMs = (await world.events()).at(-1)?.timeMs ?? 0;
  world.broker(2).kill();
  await world.run(1_000);
  const shrinks = await world.events({ kinds: ['isr-shrunk'] });
  expect(shrinks.flatMap(({ topics }) => topics.flatMap(({ partitions }) => partitions)).sort()).toEqual([0, 1, 2]);
  for (const { cause } of shrinks) expect(cause).toMatch(/its address refuses connections$/);
  world.broker(2).start();
  await world.whole();
  world.broker(2).stop(() => undefined);
  await world.run(2_000);
  const story = await world.events({ nodeId: 2, sinceMs: sinceMs + 1 });
  expect(
    story.filter(({ kind }) => kind.startsWith('broker-')).map(({ summary, cause }) => `${summary} <- ${cause}`),
  ).toEqual([
    'broker 2 was fenced <- its address refuses connections',
    'broker 2 registered again <- it reports its data directory as intact after a crash',
    'broker 2 was unfenced <- it is ready and sends heartbeats',
    'broker 2 is shutting down <- it was told to stop',
    'broker 2 has stopped <- its address refuses connections',
  ]);
});

test('timeline: a follower that is cut off from its leader was behind, and a higher minimum has its own start', async () => {
  const world = await TimelineWorld.open('classic', { stallTimeMs: 0 });
  const [topic] = await world.admin((admin) => admin.describeTopics(['t']));
  const partition = topic?.partitions.findIndex(({ leaderId }) => leaderId === 1) ?? -1;
  world.world.network.partition(brokerHost(1), brokerHost(3));
  await world.write('t', 'waits for the shrink', partition);
  await world.run(2_000);
  const cause = expect.stringMatching(/^it was [23] s behind.*; replica.lag.time.max.ms is 2000$/);
  const [shrink, ...others] = await world.events({ topic: 't', partition });
  expect([shrink, ...others]).toMatchObject([{ summary: 'broker 3 left the ISR', cause, nodeIds: [3, 1] }]);
  await world.admin((admin) =>
    admin.alterConfigs([{ type: 'topic', name: 't', setting: 'min.insync.replicas', value: '3' }]),
  );
  const problems = await world.admin((admin) => admin.describeProblems({ topic: 't', partition }));
  expect(problems).toMatchObject([{ kind: 'below-min-isr', cause, nodeIds: [3], isSinceExact: true }]);
  expect(problems[0]?.sinceMs).toBeGreaterThan((shrink?.timeMs ?? 0) + 1_000);
});

test('timeline: causes outlive the controllers that knew them, and the death of all nodes at once', async () => {
  const world = await TimelineWorld.open();
  world.broker(3).kill();
  await world.run(1_000);
  const elections: string[] = [];
  const [first, killed] = world.activeController();
  killed.kill();
  elections.push(`the address of controller ${first} refuses connections`);
  await world.run(3_000);
  killed.start();
  await world.run(3_000);
  const [second, paused] = world.activeController();
  paused.process.pause();
  elections.push(`no message from controller ${second} for [\\d.]+ s`);
  await world.run(4_000);
  paused.process.resume();
  await world.run(3_000);
  const [third, stopped] = world.activeController();
  stopped.stop(() => undefined);
  elections.push(`controller ${third} handed over`);
  await world.run(3_000);
  const before = await world.events();
  expect(before.filter(({ kind }) => kind === 'controller-elected').map(({ cause }) => cause)).toEqual(
    ['it has heard of no leader since it started', ...elections].map((text) => expect.stringMatching(`^${text}$`)),
  );
  expect(before.filter(({ cause }) => cause === '')).toEqual([]);
  const problems = await world.admin((admin) => admin.describeProblems({ nodeId: 3 }));

  const running = [...world.world.machines()].filter((machine) => machine !== world.broker(3));
  for (const machine of running) machine.kill();
  for (const machine of running) machine.start();
  await world.run(6_000);
  expect((await world.events()).slice(0, before.length)).toEqual(before);
  expect((await world.admin((admin) => admin.describeProblems({ nodeId: 3 })))[0]).toEqual(problems[0]);
});

test('timeline: without a quorum the brokers still answer, and say so', async () => {
  const world = await TimelineWorld.open();
  world.broker(3).kill();
  await world.run(1_000);
  for (const machine of world.world.controllers.values()) machine.kill();
  await world.run(1_000);
  const page = await world.admin((admin) => admin.describeEvents({ kinds: ['broker-fenced'] }));
  expect(page).toMatchObject({ events: [{ nodeIds: [3] }], unanswered: [{ role: 'controller' }, { nodeId: 3 }] });
  expect((await world.admin((admin) => admin.describeProblems())).slice(0, 2)).toMatchObject([
    { kind: 'no-active-controller' },
    { kind: 'broker-fenced', sinceMs: page.events[0]?.timeMs, isSinceExact: false },
  ]);
});

test('timeline: the failure of a disk outlives the broker that it stops', async () => {
  const world = await TimelineWorld.open();
  world.broker(2).held = true;
  world.broker(2).disk.inject({ operation: 'sync', pathPart: 'journal', code: 'EIO' });
  await world.write('t', 'fails on one disk');
  await world.until(() => !world.broker(2).running, 'the end of the broker');
  await world.run(1_000);
  expect(await world.story({ kinds: ['disk-failed'] })).toEqual([
    expect.stringMatching(/^the data directory \/broker\/log-1 of broker 2 is offline <- .*EIO/),
  ]);
});

test('timeline: a broker that loses one of its directories goes on, and the partitions say why they left it', async () => {
  const world = await TimelineWorld.open('classic', { logDirectories: 2 });
  world.broker(2).disk.inject({ operation: 'sync', pathPart: 'log-1/journal', code: 'EIO' });
  for (const partition of [0, 1, 2]) await world.write('t', 'fails in one directory', partition);
  await world.run(1_000);
  expect((await world.problems())[0]).toMatch(
    /^disk-offline 0: the data directory .*log-1 of broker 2 is offline <- .*EIO/,
  );
  expect((await world.problems()).slice(1)).toEqual([
    expect.stringContaining('<- a data directory of broker 2 is offline'),
  ]);
  expect(await world.story({ kinds: ['isr-shrunk'] })).toContain(
    'broker 2 left the ISR <- broker 2 reported that its replica is in a failed directory',
  );
});

test('timeline: a partition without a leader names the loss of its last replica', async () => {
  const world = await TimelineWorld.open();
  await world.admin((admin) => admin.createTopics([{ name: 'lone', assignments: [{ partition: 0, brokerIds: [3] }] }]));
  world.broker(3).kill();
  await world.run(1_000);
  expect((await world.problems())[0]).toBe(
    'offline 1: nothing can be written or read: no replica on broker 3 can take over <- broker 3 went down: its address refuses connections',
  );
  world.broker(3).start();
  await world.run(3_000);
  expect(await world.story({ topic: 'lone', kinds: ['leader-lost', 'leader-elected'] })).toEqual([
    'broker 3 stopped leading, and no replica could be elected <- broker 3 was fenced: its address refuses connections',
    'broker 3 became the leader <- broker 3 was unfenced: it is ready and sends heartbeats',
  ]);
});

test('timeline: a reassignment begins, is throttled, is cancelled, and completes', async () => {
  const world = await TimelineWorld.open();
  const rate = (value?: string) =>
    world.admin((admin) =>
      admin.alterConfigs([{ type: 'cluster', name: '', setting: 'reassignment.throttled.rate', value }]),
    );
  const move = (replicas?: number[]) =>
    world.admin((admin) => admin.alterPartitionReassignments([{ topic: 'moved', partition: 0, replicas }]));
  await world.admin((admin) =>
    admin.createTopics([{ name: 'moved', assignments: [{ partition: 0, brokerIds: [1] }] }]),
  );
  for (let count = 0; count < 5; count++) await world.write('moved', 'x'.repeat(5_000));
  await rate('100');
  await move([2]);
  await world.run(7_000);
  await move();
  await rate();
  await move([3]);
  await world.run(2_000);
  const story = await world.story({ topic: 'moved' });
  expect(story.filter((line) => line.includes('slowly'))).toContain(
    'broker 2 fetched more slowly for replicas that catch up <- they reached reassignment.throttled.rate=100',
  );
  const inSync = 'the new replicas of the reassignment are in sync';
  expect(story.filter((line) => !line.includes('slowly'))).toEqual([
    'a reassignment began, adding broker 2, removing broker 1 <- a client requested other replicas',
    'a reassignment was cancelled <- a client requested other replicas',
    'a reassignment began, adding broker 3, removing broker 1 <- a client requested other replicas',
    `a reassignment was completed, adding broker 3, removing broker 1 <- ${inSync}`,
    `broker 3 became the leader in place of broker 1 <- ${inSync}`,
    `broker 1 left the ISR <- ${inSync}`,
    `broker 3 joined the ISR <- ${inSync}`,
  ]);
});

test.each([
  ['classic', 6, /leads the group and asked for a new assignment$/],
  ['consumer', 3, /^a subscribed topic was created, deleted or extended$/],
] as const)(
  'timeline: rebalances of a %s group name their member, and outlive the coordinator',
  async (protocol, seconds, grown) => {
    const world = await TimelineWorld.open(protocol);
    const readers: Reader[] = [];
    for (const host of ['a', 'b', 'c']) {
      readers.push(world.join(host));
      await world.until(() => readers.every(({ owned }) => owned.size > 0), 'a share for each member');
    }
    const [a, b, c] = [present(readers[0], 'a'), present(readers[1], 'b'), present(readers[2], 'c')];
    const { members, coordinatorId } = await world.admin((admin) => admin.describeGroup('g'));
    await world.close(b);
    await world.shared([a, c], 3);
    world.kill(c);
    await world.shared([a], 3);
    await world.admin((admin) => admin.createPartitions([{ name: 't', partitions: 4 }]));
    await world.shared([a], 4);
    world.broker(coordinatorId).kill();
    await world.run(1_000);
    const events = await world.events({ groupId: 'g', kinds: ['group-rebalanced'] });
    // A cooperative member joins a second time when it has given up partitions.
    const causes = events
      .map(({ cause }) => cause)
      .filter((cause) => !cause.endsWith('gave up partitions for other members'));
    const named = causes.slice(0, 5).map((cause) => /^member (\S+) (.*)/.exec(cause) ?? []);
    expect(named.map(([, , what]) => what)).toEqual([
      'joined',
      'joined',
      'joined',
      'left',
      `sent no heartbeat for ${seconds} s`,
    ]);
    const ids = named.map(([, id]) => id);
    expect(ids.slice(0, 3).sort()).toEqual(members.map(({ memberId }) => memberId).sort());
    expect(ids.slice(3)).toEqual(ids.slice(1, 3));
    expect(causes.slice(5)).toEqual([expect.stringMatching(grown)]);
    expect(await world.story({ groupId: 'g', kinds: ['leader-elected'] })).toEqual([
      expect.stringContaining(`in place of broker ${coordinatorId} <- broker ${coordinatorId} was fenced`),
    ]);
  },
);

test('timeline: rebalances of a share group name the worker that joined or went silent', async () => {
  const world = await TimelineWorld.open();
  // Only with the Kafka protocol is a worker a member of its group.
  await world.admin((admin) =>
    admin.alterConfigs([{ type: 'topic', name: 't', setting: 'retention.ms', value: '-1' }]),
  );
  const bootstrap = bootstrapKafka().map((address) => `kafka://${address}`);
  const work = (client: Client): void => void client.worker('t', { group: 'jobs' }, () => undefined);
  const machine = clientMachine(world.world, 'worker', work, bootstrap);
  machine.start();
  await world.run(5_000);
  machine.kill();
  await world.run(10_000);
  const events = await world.events({ groupId: 'jobs', kinds: ['group-rebalanced'] });
  expect(events.map(({ cause }) => cause)).toEqual([
    expect.stringMatching(/^member \S+ joined$/),
    expect.stringMatching(/^member \S+ sent no heartbeat for \d+ s$/),
  ]);
});

test('timeline: a throttled producer is one event for each broker, and pages neither skip nor repeat', async () => {
  const world = await TimelineWorld.open();
  await world.admin((admin) =>
    admin.alterQuotas([{ entity: { clientId: 'producer' }, values: { producer_byte_rate: 200 } }]),
  );
  world.produce(50);
  await world.run(20_000);
  const events = await world.events({ kinds: ['client-throttled'], nodeId: 1 });
  expect(events).toMatchObject([
    {
      summary: 'broker 1 slowed down the clients with client id producer',
      cause: 'they exceeded producer_byte_rate=200',
    },
  ]);
  expect(events[0]?.count).toBeGreaterThan(1);
  const paged = await world.admin(async (admin) => {
    let page = await admin.describeEvents({ limit: 2 });
    const ids = page.events.map(({ id }) => id);
    while (page.next !== undefined) {
      page = await admin.describeEvents({ limit: 2, after: page.next });
      ids.push(...page.events.map(({ id }) => id));
    }
    return ids;
  });
  expect(paged.reverse()).toEqual((await world.events()).map(({ id }) => id));
});
