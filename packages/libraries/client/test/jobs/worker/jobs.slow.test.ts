import type { Ports } from '@moldau/base';
import { deadLetterFacts } from '@moldau/records';
import { bootstrapBrokers, bootstrapKafka, GroupWorld, sleep } from '@moldau/sim';
import { beforeEach, expect, test } from 'vitest';
import { Client, defineQueue, json, string, type Worker, type WorkerOptions } from '../../../src/index.ts';
import { codeOf, take, warningsInto } from '../../support/outcomes.ts';

// Jobs as a program sees them, in a cluster of three brokers.

const TEXT = { value: string() };
const WAYS = ['gRPC', 'Kafka'] as const;
const ONE_ON_EACH_BROKER = [0, 1, 2].map((partition) => ({ partition, brokerIds: [partition + 1] }));

let world: GroupWorld;

// Each test has its own cluster, because the topics of earlier tests would make every event slower.
beforeEach(() => {
  // With this seed all clocks are right.
  world = new GroupWorld(54);
  return world.open(1);
});

/** One program with a topic, and a group of the same name. */
class Program {
  readonly topic: string;
  readonly ports: Ports;
  readonly warnings: string[] = [];
  readonly jobs: string[] = [];
  readonly client: Client;
  /** The client of another program. */
  readonly other: Client;

  constructor(topic: string, way: (typeof WAYS)[number], other: Client, ports: Ports) {
    this.topic = topic;
    this.ports = ports;
    this.other = other;
    const bootstrap = way === 'Kafka' ? bootstrapKafka().map((address) => `kafka://${address}`) : bootstrapBrokers();
    this.client = new Client({ ...ports, logger: warningsInto(this.warnings) }, { bootstrap });
  }

  /** The default has no retention, as a worker over the Kafka protocol needs it. */
  async createTopic(
    partitions = 3,
    configs: Readonly<Record<string, string>> = { 'retention.ms': '-1' },
  ): Promise<void> {
    await this.other.admin().createTopics([{ name: this.topic, partitions, replicationFactor: 3, configs }]);
  }

  work(options: Partial<WorkerOptions<Uint8Array, string>> = {}): Worker<Uint8Array, string> {
    return this.client.worker(this.topic, { group: this.topic, ...TEXT, ...options }, ({ value }) =>
      this.jobs.push(value ?? ''),
    );
  }

  /** Sends a job to each partition. */
  async send(client: Client, name: string, partitions = [0, 1, 2]): Promise<void> {
    const producer = client.producer(TEXT);
    await Promise.all(
      partitions.map((partition) => producer.send(this.topic, { value: `${name} ${partition}`, partition })),
    );
  }

  async jobsAfter(ms: number): Promise<string> {
    await sleep(this.ports, ms);
    return this.jobs.toSorted().join(', ');
  }
}

let programs = 0;

async function run(work: (program: Program) => Promise<void>, way: (typeof WAYS)[number] = 'gRPC'): Promise<void> {
  await world.asAdmin((client, ports) => work(new Program(`jobs-${programs++}`, way, client, ports)));
}

test('jobs: a mail queue from the guide runs each job, refuses unreadable delays, and makes nine attempts', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    const codec = { value: json<{ to: string }>() };
    const producer = client.producer(codec);
    await producer.send(topic, { value: { to: 'before-worker' } });
    const attempts: string[] = [];
    const options = { group: topic, retries: 8, backoff: { firstMs: 10 }, deadLetterTopic: 'dlq.mails', ...codec };
    const worker = client.worker(topic, options, ({ value, attempt }) => {
      attempts.push(`${value?.to} ${attempt}`);
      if (value?.to === 'bad') throw new Error('smtp 550 no such user', { cause: new Error('mailbox closed') });
    });
    await producer.send(topic, { value: { to: 'right-after-worker()' } });
    await producer.send(topic, { value: { to: 'bad' } });
    await client.producer(TEXT).send(topic, { value: '{', partition: 0 });
    const delays = [
      { 'deliver-after': '1 hour' },
      { 'deliver-after': '3600000' },
      { 'deliver-at': '2027-01-01T08:00:00' },
      { 'deliver-at': 'Fri Jan 01 2027 08:00:00 GMT+0000' },
      { 'deliver-at': '1798790400' },
      { 'deliver-after': '2s' },
      { 'deliver-after': '1d' },
    ];
    const sends = delays.map((headers) =>
      producer.send(topic, { value: { to: Object.values(headers).join() }, headers }),
    );
    expect(await Promise.all(sends.map(codeOf))).toEqual([...Array(5).fill('BAD_RECORD'), 'no error', 'no error']);
    await worker.ready;
    const letters = await take(
      client.consumer({ assignments: [{ topic: 'dlq.mails', from: 'earliest' }], ...TEXT }),
      2,
    );
    await sleep(ports, 1_000);
    const bad = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((attempt) => `bad ${attempt}`);
    expect(attempts.toSorted()).toEqual(['2s 1', ...bad, 'before-worker 1', 'right-after-worker() 1']);
    const shortFirst = letters.toSorted((left, right) => Number(left.value?.length) - Number(right.value?.length));
    expect(shortFirst.map(({ value, headers }) => ({ value, ...deadLetterFacts(headers) }))).toMatchObject([
      { value: '{', 'delivery.count': '9', message: expect.stringContaining('a codec rejected the record') },
      {
        value: '{"to":"bad"}',
        topic,
        group: topic,
        'delivery.count': '9',
        message: 'Error: smtp 550 no such user (caused by Error: mailbox closed)',
      },
    ]);
  }));

test.each(WAYS)('start over %s: a new group runs the records that are there, and warns of nothing', (way) =>
  run(async (program) => {
    await program.createTopic();
    await program.send(program.other, 'old');
    program.work();
    await program.send(program.client, 'own');
    expect(await program.jobsAfter(4_000)).toBe('old 0, old 1, old 2, own 0, own 1, own 2');
    expect(program.warnings).toEqual([]);
  }, way),
);

test('start: from latest skips the records that are there, also if several workers start at once', () =>
  run(async (program) => {
    await program.createTopic();
    await program.send(program.client, 'old');
    await Promise.race([1, 2, 3].map(() => program.work({ from: 'latest' }).ready));
    await program.send(program.other, 'new');
    expect(await program.jobsAfter(2_000)).toBe('new 0, new 1, new 2');
  }));

test('start: a group without a declaration continues where it was, and from latest skips no added partition', () =>
  run(async (program) => {
    const { topic, other } = program;
    await program.createTopic(1);
    await program.send(other, 'done', [0]);
    const earlier = new Program(topic, 'Kafka', other, program.ports);
    const worker = earlier.work();
    expect(await earlier.jobsAfter(4_000)).toBe('done 0');
    await worker.close();
    await program.send(other, 'waits', [0]);
    await other.admin().createPartitions([{ name: topic, partitions: 2 }]);
    await program.send(other, 'added', [1]);
    await program.work({ from: 'latest' }).ready;
    expect(await program.jobsAfter(2_000)).toBe('added 1, waits 0');
  }));

test.each(WAYS)(
  'start over %s: a worker waits for its topic and gets all its records, while a send fails as usual',
  (way) =>
    run(async (program) => {
      const worker = program.work(way === 'gRPC' ? { from: 'latest' } : {});
      expect(await codeOf(program.send(program.client, 'early'))).toBe('UNKNOWN_TOPIC_OR_PARTITION');
      expect(worker.health()).toMatchObject({ state: 'starting', reason: expect.stringContaining('does not exist') });
      await program.createTopic();
      await program.send(program.other, 'first');
      await worker.ready;
      expect(await program.jobsAfter(6_000)).toBe('first 0, first 1, first 2');
    }, way),
);

test('start: a topic that is created again gets the queue again', () =>
  run(async (program) => {
    const admin = program.other.admin();
    await program.createTopic();
    await program.work({ from: 'latest' }).ready;
    await admin.deleteTopics([program.topic]);
    await program.createTopic();
    await program.send(program.other, 'again');
    expect(await program.jobsAfter(8_000)).toBe('again 0, again 1, again 2');
    expect(await admin.queueDeclarations([program.topic])).toMatchObject([{ name: program.topic }]);
  }));

test('start over Kafka: partitions that are added later are read from their first record, also if no worker ran then', () =>
  run(async (program) => {
    const grow = (partitions: number) => program.other.admin().createPartitions([{ name: program.topic, partitions }]);
    await program.createTopic(1);
    const worker = program.work();
    await worker.ready;
    await grow(2);
    await program.send(program.other, 'running', [1]);
    expect(await program.jobsAfter(12_000)).toBe('running 1');
    await worker.close();
    await grow(3);
    await program.send(program.other, 'stopped', [0, 2]);
    program.work();
    expect(await program.jobsAfter(6_000)).toBe('running 1, stopped 0, stopped 2');
  }, 'Kafka'));

test('order: the topic of an ordered worker refuses more partitions', () =>
  run(async (program) => {
    await program.createTopic(1);
    await program.work({ orderBy: 'key' }).ready;
    const grown = program.other.admin().createPartitions([{ name: program.topic, partitions: 2 }]);
    expect(await codeOf(grown)).toBe('INVALID_PARTITIONS');
  }));

test.each(WAYS)('transactions over %s: the job of an aborted one does not run', (way) =>
  run(async (program) => {
    await program.createTopic();
    const producer = program.client.producer({ ...TEXT, transactionalId: program.topic });
    await program.work().ready;
    const aborted = producer.transaction(async (transaction) => {
      await transaction.send(program.topic, { value: 'aborted' });
      throw new Error('no stock');
    });
    await expect(aborted).rejects.toThrow('no stock');
    await producer.transaction((transaction) => transaction.send(program.topic, { value: 'committed' }));
    expect(await program.jobsAfter(4_000)).toBe('committed');
  }, way),
);

test.each(WAYS)('dead letters over %s: a failed job is kept without an option and without a time limit', (way) =>
  run(async (program) => {
    const { client, topic } = program;
    await program.createTopic();
    await client.worker(topic, { group: topic }, () => Promise.reject(new Error('no mail server'))).ready;
    await program.send(client, 'job', [0]);
    const letters = client.consumer({ assignments: [{ topic: `dlq.${topic}`, from: 'earliest' }], ...TEXT });
    expect(await take(letters, 1)).toMatchObject([{ value: 'job 0' }]);
    const [configs] = await client.admin().describeConfigs([{ type: 'topic', name: `dlq.${topic}` }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '-1' }));
  }, way),
);

test.each(WAYS)('dead letters over %s: a worker keeps the topic that its group has, and ends its retention', (way) =>
  run(async (program) => {
    const { topic } = program;
    const admin = program.other.admin();
    await program.createTopic();
    await admin.createTopics([{ name: 'dlq.own', configs: { 'errors.deadletterqueue.group.enable': 'true' } }]);
    await admin.alterConfigs([
      { type: 'group', name: topic, setting: 'errors.deadletterqueue.topic.name', value: 'dlq.own' },
    ]);
    await sleep(program.ports, 500);
    await program.work().ready;
    expect((await admin.listTopics()).filter((name) => name.startsWith('dlq.'))).toEqual(['dlq.own']);
    const [configs] = await admin.describeConfigs([{ type: 'topic', name: 'dlq.own' }]);
    expect(configs?.entries).toContainEqual(expect.objectContaining({ name: 'retention.ms', value: '-1' }));
  }, way),
);

test('refusal over Kafka: retention would delete jobs that wait, unless the queue is declared', () =>
  run(async (program) => {
    const { topic, other } = program;
    await program.createTopic(1, { 'retention.bytes': '1000000' });
    await expect(program.work().ready).rejects.toThrow(
      `"moldau topic config set ${topic} retention.ms=-1 retention.bytes=-1", or give the worker the gRPC addresses`,
    );
    expect(await other.admin().listTopics()).not.toContain(`dlq.${topic}`);
    await new Program(topic, 'gRPC', other, program.ports).work().ready;
    await program.work().ready;
  }, 'Kafka'));

test('refusal over Kafka: a running worker fails when its topic is created again with retention', () =>
  run(async (program) => {
    await program.createTopic();
    const worker = program.work();
    await worker.ready;
    await program.other.admin().deleteTopics([program.topic]);
    await program.createTopic(3, {});
    await expect(worker.closed).rejects.toThrow('retention.ms=-1"');
  }, 'Kafka'));

test.each(WAYS)('refusal over %s: a compacted topic gets no queue and no dead-letter topic', (way) =>
  run(async (program) => {
    const admin = program.other.admin();
    await admin.createTopics([{ name: program.topic, configs: { 'cleanup.policy': 'compact' } }]);
    await expect(program.work().ready).rejects.toThrow(/remove jobs that wait.*with a consumer/);
    expect(await admin.listTopics()).not.toContain(`dlq.${program.topic}`);
  }, way),
);

test('refusal: a wrong name of the dead-letter topic, and a group of another topic, fail the worker with the remedy', () =>
  run(async (program) => {
    await program.createTopic();
    const failing = program.work({ deadLetterTopic: 'failed-mails' });
    await expect(failing.ready).rejects.toThrow('use dlq.failed-mails');
    expect(failing.health()).toMatchObject({ state: 'failed', isLive: false });
    await expect(program.work({ group: 'the mailers' }).ready).rejects.toThrow('give the worker a deadLetterTopic');
    await program.work().ready;
    await program.other.admin().createTopics([{ name: 'second' }]);
    const second = program.client.worker('second', { group: program.topic }, () => undefined);
    await expect(second.ready).rejects.toThrow(/belongs to topic.*another name/);
    const closed = program.work();
    await closed.close();
    expect(await codeOf(closed.ready)).toBe('CLOSED');
  }));

test('start: with a partition offline the others are read, and the health has the reason', () =>
  run(async (program) => {
    await program.other.admin().createTopics([{ name: program.topic, assignments: ONE_ON_EACH_BROKER }]);
    await program.send(program.client, 'old');
    await program.other.ensureQueue(defineQueue(program.topic, TEXT));
    world.world.brokers.get(3)?.kill();
    const worker = program.work();
    expect(await program.jobsAfter(30_000)).toBe('old 0, old 1');
    expect(worker.health()).toMatchObject({ state: 'starting', reason: expect.stringContaining('partition') });
    world.world.brokers.get(3)?.start();
    await worker.ready;
    expect(await program.jobsAfter(1_000)).toBe('old 0, old 1, old 2');
  }));

test('retries: a worker says at its start that it cannot have them all, and never lowers the limit', () =>
  run(async (program) => {
    await program.createTopic();
    await program.work({ retries: Infinity }).ready;
    await program.work({ retries: 6 }).ready;
    expect(program.warnings).toEqual([
      expect.stringMatching(/^worker.retries_limited.*at most 1000 attempts/),
      expect.stringMatching(/^queue.changed/),
    ]);
    const [group] = await program.other.admin().describeConfigs([{ type: 'group', name: program.topic }]);
    expect(group?.entries).toContainEqual(
      expect.objectContaining({ name: 'share.delivery.count.limit', value: '1000' }),
    );
  }));

test('delays: delay and at hold a job back, also in a transaction and with a timestamp of its own', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    await program.work().ready;
    const producer = client.producer(TEXT);
    await producer.send(topic, { value: 'a' }, { delay: -5 });
    await producer.send(topic, { value: 'b', timestamp: Math.floor(ports.clock.wallMs()) - 60_000 }, { delay: 2_000 });
    producer.enqueue(topic, { value: 'c', headers: { 'deliver-after': '1d' } }, { at: ports.clock.wallMs() + 2_000 });
    await client
      .producer({ ...TEXT, transactionalId: topic })
      .transaction((transaction) => transaction.send(topic, { value: 'd' }, { delay: '0.1m' }));
    expect(await program.jobsAfter(500)).toBe('a');
    expect(await program.jobsAfter(3_000)).toBe('a, b, c');
    expect(await program.jobsAfter(4_000)).toBe('a, b, c, d');
  }));

test('delays: delay and at within a record may be data of the program, and get one warning', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    await program.work().ready;
    const records = [
      { value: 'flight', delay: 'unknown' },
      { value: 'meeting', at: ports.clock.wallMs() + 60_000 },
    ];
    const producer = client.producer(TEXT);
    await Promise.all(records.map((record) => producer.send(topic, record)));
    expect(await program.jobsAfter(500)).toBe('flight, meeting');
    expect(program.warnings).toEqual([expect.stringContaining('producer.delay_misplaced')]);
  }));

test('log: the failed attempts of a worker and of a run take one line in ten seconds', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    const fail = () => Promise.reject(new Error('no database'));
    client.worker(topic, { group: topic, backoff: { firstMs: 10 } }, fail);
    await program.send(client, 'job');
    await sleep(ports, 2_000);
    expect(program.warnings).toHaveLength(1);
    await sleep(ports, 10_000);
    expect(program.warnings.splice(0)).toEqual(Array(2).fill('worker.handler_failed: '));
    const consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }] });
    await expect(consumer.run(fail, { retries: 5 })).rejects.toThrow('no database');
    expect(program.warnings).toEqual(Array(2).fill('consumer.handler_failed: '));
  }));

test.each([
  [{}, 'starting'],
  [{ groupProtocol: 'consumer', instanceId: 'one' }, 'starting'],
  [{ groupProtocol: 'consumer' }, 'running'],
] as const)('health: a consumer with %j says that it waits for a killed member', (more, state) =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    const options = { group: topic, topics: [topic], ...more };
    const killed = client.consumer(options);
    await killed.start();
    await sleep(ports, 11_000);
    await killed.close({ drain: false });
    expect(program.warnings).toEqual([]);
    await program.send(client, 'job', [0]);
    const consumer = client.consumer(options);
    const taken = take(consumer, 1);
    await sleep(ports, 11_000);
    const said = [expect.stringMatching(/^consumer.waits_for_group.*killed.*session/)];
    expect(program.warnings).toEqual(said);
    const reason = state === 'starting' ? expect.stringMatching(/killed.*session/) : '';
    expect(consumer.health()).toMatchObject({ state, reason, isLive: true });
    await taken;
    expect(program.warnings).toEqual(said);
    await consumer.close();
  }),
);

test('dead letters: a long error does not cost the letter its record', () =>
  run(async (program) => {
    const { client, topic } = program;
    await program.createTopic();
    const deadLetterTopic = `dlq.${topic}`;
    await client.admin().createTopics([{ name: deadLetterTopic, configs: { 'max.message.bytes': '600' } }]);
    const noise = Array.from({ length: 5_000 }, () => program.ports.random.uint32().toString(36)).join('');
    await client.worker(topic, { group: topic, retries: 0, deadLetterTopic }, () => Promise.reject(new Error(noise)))
      .ready;
    await program.send(client, 'job', [0]);
    const [letter] = await take(
      client.consumer({ assignments: [{ topic: deadLetterTopic, from: 'earliest' }], ...TEXT }),
      1,
    );
    expect(letter?.value).toBe('job 0');
    expect(deadLetterFacts(letter?.headers ?? []).message).toHaveLength(1_000);
  }));

test('health: a consumer is stalled while its handler hangs, and failed after it has thrown', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.createTopic();
    await program.send(client, 'job', [0]);
    const consumer = client.consumer({ group: topic, topics: [topic], maxPollIntervalMs: 10_000 });
    const states = [consumer.health().state];
    const ran = consumer.run(async () => {
      states.push(consumer.health().state);
      await sleep(ports, 11_000);
      states.push(consumer.health().state);
      throw new Error('no database');
    });
    await expect(ran).rejects.toThrow('no database');
    expect(consumer.health()).toEqual({ state: 'failed', isReady: false, isLive: false, reason: 'Error: no database' });
    await consumer.close();
    expect([...states, consumer.health().state]).toEqual(['starting', 'running', 'stalled', 'closed']);
  }));

test('health: workers and consumers are not ready while a partition or the cluster is away, but live', () =>
  run(async (program) => {
    const { client, topic, ports } = program;
    await program.other.admin().createTopics([{ name: topic, assignments: ONE_ON_EACH_BROKER }]);
    const worker = client.worker(topic, { group: topic }, () => sleep(ports, 2_000));
    const consumer = client.consumer({ assignments: [{ topic, from: 'latest' }] });
    await Promise.all([consumer.start(), program.send(client, 'job', [0])]);
    const healthAfter = async (ms: number) => {
      await sleep(ports, ms);
      return [worker.health(), consumer.health()];
    };
    const running = { state: 'running', isReady: true, isLive: true, reason: '' };
    expect(await healthAfter(1_500)).toEqual([
      { ...running, running: 1, longestMs: expect.closeTo(1_400, -3) },
      running,
    ]);
    const away = (reason: string) => ({
      state: 'disconnected',
      isReady: false,
      isLive: true,
      reason: expect.stringContaining(reason),
    });
    world.world.brokers.get(3)?.kill();
    expect(await healthAfter(10_000)).toMatchObject([away(topic), away(topic)]);
    for (const id of [1, 2]) world.world.brokers.get(id)?.kill();
    expect(await healthAfter(10_000)).toMatchObject([
      away('check that the cluster runs'),
      away('check that the cluster runs'),
    ]);
    for (const broker of world.world.brokers.values()) broker.start();
    expect(await healthAfter(15_000)).toMatchObject([running, running]);
  }));
