import { concatBytes, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { ACCEPT, REJECT, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { SHARE_STATE_TOPIC } from '@moldau/coordinators';
import { partitionOf } from '@moldau/metadata';
import { ApiService, type ClusterProblem, DescribeProblemsRequest } from '@moldau/proto';
import {
  BATCH_HEADER_BYTES,
  BatchBuilder,
  type Codec,
  compress,
  decompressedRecords,
  type RecordData,
  readRecords,
  splitBatches,
  withRecords,
} from '@moldau/records';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';

const DEAD_TOPIC = 'errors.deadletterqueue.topic.name';

/** A dead letter as the tests compare it: whether it equals its record, or else why its content is missing. */
type Letter = readonly [offset: number, content: string];

/** Broker 1 leads `jobs` and has the state of the group. Broker 2 leads the dead-letter topic. */
class LetterWorld extends ShareWorld {
  readonly sent: RecordData[] = [];
  #deadId = '';

  static async open(seed: string, jobsConfigs: Readonly<Record<string, string>> = {}): Promise<LetterWorld> {
    const world = new LetterWorld(seed);
    await world.openWith(3, {
      'share.auto.offset.reset': 'earliest',
      [DEAD_TOPIC]: 'dlq.jobs',
      'errors.deadletterqueue.copy.record.enable': 'true',
    });
    world.controller.createTopic(SHARE_STATE_TOPIC, [[1, 3, 2]], {
      'min.insync.replicas': '1',
      'cleanup.policy': 'compact',
    });
    for (const [name, value] of Object.entries(jobsConfigs)) world.controller.setConfig('jobs', name, value);
    await world.run(500);
    return world;
  }

  createDeadTopic(configs: Readonly<Record<string, string>> = {}, replicas = [2]): void {
    const all = { 'errors.deadletterqueue.group.enable': 'true', 'min.insync.replicas': '1', ...configs };
    this.#deadId = this.controller.createTopic('dlq.jobs', [replicas], all);
  }

  /** Sends the records as one batch. */
  async send(records: readonly RecordData[], codec?: Codec): Promise<void> {
    const builder = new BatchBuilder();
    for (const record of records) builder.append(record, this.client.clock.wallMs());
    let batch: Uint8Array = builder.finish(pureChecksum);
    if (codec !== undefined) {
      const packed = await this.settle(compress(this.client, codec, batch.subarray(BATCH_HEADER_BYTES), 1));
      batch = withRecords(batch, packed, codec, pureChecksum);
    }
    const producer = this.producer(this.leader);
    expect(await producer.answer(producer.send(this.topicId, batch))).toMatchObject({ errorCode: 0 });
    this.sent.push(...records);
  }

  /** Returns a member that has acquired all records. */
  async acquireAll(): Promise<ShareMember> {
    const member = new ShareMember(this, 'a');
    for (let last = -1; last < this.sent.length - 1; ) {
      const { responses } = await member.fetched(member.sendFetch({ maxWaitMs: 3000 }));
      last = responses[0]?.partitions[0]?.acquiredRecords.at(-1)?.lastOffset ?? last;
    }
    return member;
  }

  /** Gives all records the same outcome, or each its own. */
  async finish(member: ShareMember, acknowledgeTypes = [REJECT]): Promise<void> {
    const all = { firstOffset: 0, lastOffset: this.sent.length - 1, acknowledgeTypes };
    expect(await member.acknowledge([all])).toBeUndefined();
  }

  async deleteJobs(beforeOffset: number): Promise<void> {
    const channel = this.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const request = {
      items: [{ topicId: this.topicId, partition: 0, beforeOffset }],
      skipsBucket: false,
      timeoutMs: 5000,
    };
    const { results } = await this.settle(channel.call(ApiService.deleteRecords, request, { timeoutMs: 5000 }));
    expect(results).toMatchObject([{ errorCode: 0 }]);
  }

  /** Asks a broker that does not lead `jobs`. */
  async problems(): Promise<readonly ClusterProblem[]> {
    const channel = this.client.rpc.connect('broker-3:19100', { purpose: 'client', clientId: 'test' });
    const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 20_000 });
    return (await this.settle(asked)).problems;
  }

  get lettersAppended(): number {
    return this.replica(2, this.#deadId)?.endOffset ?? 0;
  }

  /** Returns the dead letters after there was time for all of them. */
  async letters(): Promise<Letter[]> {
    await this.run(25_000);
    const consumer = this.consumer(partitionOf(this.controller.image, this.#deadId, 0)?.leader ?? 0);
    consumer.subscribe(this.#deadId, { offset: 0, creditBytes: 10_000_000 });
    await this.run(1000);
    const bytes = concatBytes(consumer.pushes.map(({ records }) => records));
    const letters: Letter[] = [];
    for (const { header, position } of splitBatches(bytes)) {
      const plain = await this.settle(decompressedRecords(this.client, bytes.subarray(position), header));
      for (const record of readRecords(plain, header)) letters.push(this.#letterOf(record));
    }
    return letters;
  }

  metric(name: string): number | undefined {
    const samples = [...this.broker(this.leader).metrics.samples()];
    return samples.find((each) => each.name === `moldau_broker_share_dead_letters_${name}`)?.value;
  }

  #letterOf(letter: RecordData): Letter {
    const text = (name: string): string | undefined => {
      const value = letter.headers.find((each) => each.name === `__dlq.errors.${name}`)?.value;
      return value ? utf8Decode(value) : undefined;
    };
    const offset = Number(text('offset'));
    const record = this.sent[offset];
    const headers = letter.headers.filter(({ name }) => !name.startsWith('__dlq.'));
    const isSame = record !== undefined && fingerprint({ ...letter, headers }) === fingerprint(record);
    return [offset, text('content.missing') ?? (isSame ? 'complete' : 'different')];
  }
}

function fingerprint({ key, value, headers }: RecordData): string {
  const parts = [key, value, ...headers.flatMap((each) => [utf8Encode(each.name), each.value])];
  return parts.map((part) => part && Buffer.from(part).toString('base64')).join();
}

function job(name: string | number, value: Uint8Array = utf8Encode(`value ${name}`)): RecordData {
  return { key: utf8Encode(`key ${name}`), value, headers: [{ name: 'trace', value: utf8Encode(`${name}`) }] };
}

function jobs(count: number): RecordData[] {
  return Array.from({ length: count }, (_, index) => job(index));
}

function complete(first: number, end: number): Letter[] {
  return Array.from({ length: end - first }, (_, index) => [first + index, 'complete']);
}

/** Bytes that no codec makes smaller. */
function noise(length: number): Uint8Array {
  return new SimRandom(length).bytes(length);
}

describe('dead letters', () => {
  test.each([undefined, 'zstd', 'snappy'] as const)('more than one read of records, codec %s', async (codec) => {
    const world = await LetterWorld.open(`letters large ${codec}`);
    world.createDeadTopic();
    for (let index = 0; index < 8; index++) await world.send([job(index, new Uint8Array(200_000).fill(index))], codec);
    await world.finish(await world.acquireAll());
    expect(await world.letters()).toEqual(complete(0, 8));
  });

  test('only rejected records have one, also when they are more than a batch takes', async () => {
    const world = await LetterWorld.open('letters many');
    world.createDeadTopic();
    await world.send(jobs(1200), 'gzip');
    const outcomes = world.sent.map((_, offset) => (offset % 2 === 0 ? REJECT : ACCEPT));
    await world.finish(await world.acquireAll(), outcomes);
    expect(await world.letters()).toEqual(complete(0, 1200).filter(([offset]) => offset % 2 === 0));
  });

  test('a record that fits only when it is compressed is copied whole', async () => {
    const world = await LetterWorld.open('letters compressed');
    world.createDeadTopic({ 'max.message.bytes': '2000' });
    await world.send([job('large', new Uint8Array(5000)), ...jobs(20)], 'lz4');
    await world.finish(await world.acquireAll());
    expect(await world.letters()).toEqual(complete(0, 21));
  });

  test.each([
    ['its headers make it too large', { 'max.message.bytes': '2000' }, job(3, noise(1900)), 'max.message.bytes'],
    [
      'it is too large in the codec of the topic',
      { 'max.message.bytes': '2000', 'compression.type': 'uncompressed' },
      job(3, new Uint8Array(5000)),
      'after recompression',
    ],
  ])('only one letter lacks its content, and says why, when %s', async (name, configs, large, reason) => {
    const world = await LetterWorld.open(`letters ${name}`);
    world.createDeadTopic(configs);
    await world.send([...jobs(3), large, ...jobs(20)]);
    await world.finish(await world.acquireAll());
    expect(await world.letters()).toEqual([
      ...complete(0, 3),
      [3, expect.stringContaining(reason)],
      ...complete(4, 24),
    ]);
    expect([world.metric('total'), world.metric('without_content_total')]).toEqual([24, 1]);
    expect(world.ring.lines().join('\n')).toContain('dead letters lack their content');
  });

  test('a compacted topic takes letters without a key, under keys of their own', async () => {
    const world = await LetterWorld.open('letters without keys');
    world.createDeadTopic({ 'cleanup.policy': 'compact', 'max.message.bytes': '2000' });
    await world.send([{ ...job(0), key: null }, job(1, noise(1900)), job(2)]);
    await world.finish(await world.acquireAll());
    world.sent[0] = { ...job(0), key: utf8Encode('g/jobs/0/0') };
    expect(await world.letters()).toEqual([
      ...complete(0, 1),
      [1, expect.stringContaining('bytes')],
      ...complete(2, 3),
    ]);
  });

  test('they wait while the topic is missing, and the group goes on', async () => {
    const world = await LetterWorld.open('letters missing');
    await world.send(jobs(2));
    const member = await world.acquireAll();
    await world.finish(member);
    await world.run(60_000);
    await world.send([job('next')]);
    expect(await member.fetch()).toMatchObject([{ offset: 2 }]);
    expect(await member.acknowledge(2)).toBeUndefined();
    await member.leave();
    expect(world.metric('waiting')).toBe(2);
    expect(world.ring.lines().join('\n')).toMatch(/cannot be written now.*there is no topic dlq.jobs/);
    expect(await world.problems()).toMatchObject([{ kind: 'dead-letters-waiting', topics: [{ topic: 'jobs' }] }]);
    world.createDeadTopic();
    expect(await world.letters()).toEqual(complete(0, 2));
    expect([world.metric('waiting'), await world.problems()]).toEqual([0, []]);
    expect(await world.settle(world.broker(1).share.states.list('g'))).toMatchObject([{ startOffset: 3 }]);
  });

  test('they wait while the topic is offline', async () => {
    const world = await LetterWorld.open('letters offline');
    world.createDeadTopic();
    await world.send(jobs(2));
    const member = await world.acquireAll();
    world.kill(2);
    await world.finish(member);
    await world.run(60_000);
    await world.startBroker(2);
    expect(await world.letters()).toEqual(complete(0, 2));
  });

  test('those that wait are given up when the group names no topic', async () => {
    const world = await LetterWorld.open('letters unwanted');
    await world.send(jobs(2));
    await world.finish(await world.acquireAll());
    await world.run(1000);
    const value = { resourceType: 'group', resourceName: 'g', name: DEAD_TOPIC, value: '' } as const;
    world.controller.commit([{ record: { kind: 'config', value } }]);
    await world.run(10_000);
    expect([world.metric('waiting'), world.metric('failed_total')]).toEqual([0, 2]);
    expect(await world.settle(world.broker(1).share.states.list('g'))).toMatchObject([{ startOffset: 2 }]);
  });

  test('a batch whose response is lost is appended once', async () => {
    const world = await LetterWorld.open('letters lost response');
    world.createDeadTopic();
    await world.send(jobs(3));
    const member = await world.acquireAll();
    member.sendAcknowledge([{ firstOffset: 0, lastOffset: 1, acknowledgeTypes: [REJECT] }]);
    await world.until(() => world.lettersAppended > 0);
    world.network.reset('broker-1', 'broker-2');
    expect(await member.acknowledge(2, REJECT)).toBeUndefined();
    expect(await world.letters()).toEqual(complete(0, 3));
  });

  test('a rejection that is not stored has none', async () => {
    const world = await LetterWorld.open('letters unstored');
    world.createDeadTopic();
    await world.send(jobs(1));
    const member = await world.acquireAll();
    world.controller.moveLeader(world.controller.image.topicIds.get(SHARE_STATE_TOPIC) ?? '', 0, 3);
    await world.run(1000);
    world.network.partition('broker-1', 'broker-3');
    member.sendAcknowledge([{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [REJECT] }]);
    await world.run(1000);
    world.kill(1);
    await world.until(() => world.leader > 1);
    const next = new ShareMember(world, 'b');
    expect(await next.fetch({ maxWaitMs: 30_000 })).toMatchObject([{ offset: 0 }]);
    expect(await next.acknowledge(0)).toBeUndefined();
    expect(await world.letters()).toEqual([]);
  });

  test('the next leader writes those that wait', async () => {
    const world = await LetterWorld.open('letters failover');
    await world.send(jobs(3));
    await world.finish(await world.acquireAll());
    await world.run(1000);
    world.kill(1);
    await world.until(() => world.leader > 1);
    world.createDeadTopic();
    expect(await new ShareMember(world, 'b').fetch({ maxWaitMs: 5000 })).toEqual([]);
    expect(await world.letters()).toEqual(complete(0, 3));
  });

  test.each(['before', 'after'])('a record that is deleted %s its rejection has one that says so', async (when) => {
    const world = await LetterWorld.open(`letters deleted ${when}`);
    await world.send(jobs(4));
    const member = await world.acquireAll();
    if (when === 'before') await world.deleteJobs(3);
    await world.finish(member, [REJECT, ACCEPT, REJECT, REJECT]);
    if (when === 'after') await world.deleteJobs(3);
    world.createDeadTopic();
    const deleted = expect.stringContaining('deleted');
    expect(await world.letters()).toEqual([[0, deleted], [2, deleted], ...complete(3, 4)]);
  });

  test('records that are compacted away have one that says so, and their neighbours are whole', async () => {
    const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '4096', 'min.cleanable.dirty.ratio': '0.01' };
    const world = await LetterWorld.open('letters compacted', configs);
    world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
    for (const names of [['old'], ['kept', 'older', 'too']]) await world.send(names.map((name) => job(name)));
    await world.finish(await world.acquireAll());
    for (const name of ['old', 'older', 'x', 'y', 'z']) await world.send([job(name, noise(3000))]);
    await world.run(40_000);
    world.createDeadTopic();
    const gone = expect.stringContaining('compacted');
    expect(await world.letters()).toEqual([[0, gone], ...complete(1, 2), [2, gone], ...complete(3, 4)]);
  });
});
