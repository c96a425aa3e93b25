import { errorNumber, pureChecksum, utf8Encode } from '@moldau/base';
import { type BrokerConfig, History, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { type FindJobResult, type ProduceResult, ShareApiService } from '@moldau/proto';
import { BatchBuilder, JOB_GROUP, JOB_ID, JOB_RESENT } from '@moldau/records';
import { expect, onTestFinished, test, vi } from 'vitest';

/** An id, or all headers. */
type Job = string | Readonly<Record<string, string>>;

/** The records have a timestamp of 1970, as from a sender with a wrong clock. */
function batchOf(jobs: readonly Job[], baseSequence?: number): Uint8Array {
  const builder = new BatchBuilder(
    baseSequence === undefined ? {} : { producer: { producerId: 7, producerEpoch: 0, baseSequence } },
  );
  for (const job of jobs) {
    const named = Object.entries(typeof job === 'string' ? { [JOB_ID]: job } : job);
    const headers = named.map(([name, value]) => ({ name, value: utf8Encode(value) }));
    builder.append({ key: null, value: new Uint8Array(50), headers }, 1000);
  }
  return builder.finish(pureChecksum);
}

function ids(prefix: string, length: number): string[] {
  return Array.from({ length }, (_, index) => `${prefix}${index}`);
}

/** Returns `index>offset of the first job` for each duplicate. */
function dropped({ errorCode, message, jobIds }: ProduceResult): string | undefined {
  expect(errorCode, message).toBe(0);
  return jobIds?.duplicates.map(({ index, firstOffset }) => `${index}>${firstOffset}`).join(' ');
}

class IdWorld extends ShareWorld {
  static async open(seed: string, brokers: number, share: BrokerConfig['share'] = {}): Promise<IdWorld> {
    const world = new IdWorld(seed, share);
    await world.openWith(brokers, { 'share.auto.offset.reset': 'earliest' });
    await world.configure('queue.groups', 'g');
    return world;
  }

  async configure(name: string, value: string): Promise<void> {
    this.controller.setConfig('jobs', name, value);
    await this.run(500);
  }

  send(jobs: readonly Job[], sequence?: number): Promise<ProduceResult> {
    const producer = this.producer(this.leader);
    return producer.answer(producer.send(this.topicId, batchOf(jobs, sequence)));
  }

  async failOver(): Promise<void> {
    const old = this.leader;
    this.kill(old);
    this.controller.fence(old);
    await this.until(() => this.leader !== old && this.replica(this.leader, this.topicId)?.serves === true);
    await this.run(500);
  }

  async search(id: string): Promise<FindJobResult | undefined> {
    const channel = this.client.rpc.connect(`broker-${this.leader}:19100`, { purpose: 'client', clientId: 'test' });
    const request = { groupId: 'g', topicId: this.topicId, partitions: [0], id, withFates: false };
    return (await this.settle(channel.call(ShareApiService.findJob, request, { timeoutMs: 10_000 }))).results[0];
  }

  async find(id: string): Promise<number[] | undefined> {
    const result = await this.search(id);
    expect(result?.errorCode, result?.message).toBe(0);
    return result?.jobs.map(({ offset }) => offset);
  }

  metric(name: string): number | undefined {
    return [...this.broker(this.leader).metrics.samples()].find((each) => each.name === `moldau_broker_job_${name}`)
      ?.value;
  }
}

test('job ids: members get the first job of each group and id, and resent ones, also after a restart', async () => {
  const world = await IdWorld.open('first', 1);
  expect(dropped(await world.send(['a', {}, 'a', { [JOB_ID]: 'a', [JOB_GROUP]: 'g' }]))).toBe('2>0');
  expect(dropped(await world.send(['a']))).toBe('0>0');
  expect(world.metric('duplicates_total')).toBe(2);
  world.kill(1);
  world.controller.fence(1);
  await world.startBroker(1);
  await world.until(() => world.replica(1, world.topicId)?.serves === true);
  expect(dropped(await world.send([{ [JOB_ID]: 'a', [JOB_RESENT]: '' }, 'b', 'a']))).toBe('2>0');
  const member = new ShareMember(world, 'm');
  const records = [...(await member.fetch({ maxWaitMs: 3000 })), ...(await member.fetch())];
  expect(records.map(({ offset }) => offset)).toEqual([0, 1, 3, 5, 6]);
  expect(await world.find('a')).toEqual([5, 3, 0]);
});

test('job ids: a retry gets its first answer, also from a new leader after the window', async () => {
  const world = await IdWorld.open('retry', 3);
  await world.configure('queue.id.window.ms', '2000');
  const attempt = async () => [
    dropped(await world.send(['a', 'b'], 0)),
    dropped(await world.send(['b', 'c', 'c'], 2)),
    dropped(await world.send(['a'], 5)),
  ];
  const answers = ['', '0>1 2>3', '0>0'];
  expect(await attempt()).toEqual(answers);
  expect(await attempt()).toEqual(answers);
  await world.run(2000);
  expect(dropped(await world.send(['a', 'b', 'c']))).toBe('');
  await world.failOver();
  expect(await attempt()).toEqual(answers);
  expect(world.replica(world.leader, world.topicId)?.flushedEnd).toBe(9);
});

test('job ids: batches keep their order while a new leader reads its log, and one of two senders wins', async () => {
  const world = await IdWorld.open('order', 3);
  await world.send(['a']);
  await world.failOver();
  await world.configure('compression.type', 'gzip');
  const [one, other] = [world.producer(world.leader), world.producer(world.leader)];
  const first = one.send(world.topicId, batchOf(['a', 'b'], 0));
  const second = one.send(world.topicId, batchOf([{}], 2));
  const rival = other.send(world.topicId, batchOf(['a', 'b']));
  expect([dropped(await one.answer(first)), dropped(await other.answer(rival))].sort()).toEqual(['0>0', '0>0 1>2']);
  expect(dropped(await one.answer(second))).toBeUndefined();
});

test('job ids: a duplicate waits for the replicas of its first job, whose id is free after a truncation', async () => {
  const world = await IdWorld.open('truncated', 2);
  world.kill(2);
  const producer = world.producer(1);
  await producer.answer(producer.send(world.topicId, batchOf(['a']), { acks: 1 }));
  const second = await producer.answer(producer.send(world.topicId, batchOf(['a']), { timeoutMs: 20 }));
  expect(second.errorCode).not.toBe(0);
  expect(second.jobIds).toBeUndefined();
  world.controller.fence(2);
  world.controller.electUncleanly(world.topicId, 0, 2);
  await world.startBroker(2);
  await world.until(() => world.replica(1, world.topicId)?.flushedEnd === 0);
  await world.run(2000);
  world.controller.moveLeader(world.topicId, 0, 1);
  await world.run(500);
  expect(await world.send(['a'])).toMatchObject({ baseOffset: 0, jobIds: { duplicates: [] } });
});

test('job ids: bad ids and too many are refused, and the memory is free after the window', async () => {
  const world = await IdWorld.open('limits', 1, { idBytesMax: 10_000 });
  await world.configure('queue.id.window.ms', '1000');
  const bad = await world.send(['', 'good', '@0:1', 'x'.repeat(513)]);
  expect(bad.recordErrors.map(({ index }) => index)).toEqual([0, 2, 3]);
  expect((await world.send(ids('', 10_001))).message).toContain('10001 jobs with an id');
  expect(dropped(await world.send(ids('a', 243)))).toBe('');
  expect(await world.send([{}, 'a0', 'b'])).toMatchObject({
    errorCode: errorNumber('POLICY_VIOLATION'),
    message: expect.stringContaining('queue.ids.max.bytes'),
    queueFull: true,
    recordErrors: [{ index: 2 }],
  });
  expect(dropped(await world.send([{}, 'a0']))).toBe('1>0');
  await world.run(183_000);
  expect(world.metric('ids_bytes')).toBe(0);
  expect(dropped(await world.send(ids('a', 243)))).toBe('');
  await world.send(ids('c', 300).map((id) => ({ [JOB_ID]: id, [JOB_RESENT]: '' })));
  expect((await world.search('b'))?.message).toContain('more ids than this broker can search');
});

test('job ids: a new leader finds a delayed job after the window, and reads the log only once', async () => {
  const world = await IdWorld.open('find', 3);
  await world.configure('queue.id.window.ms', '1000');
  await world.send([
    { [JOB_ID]: 'far', 'deliver-after': '30d' },
    { [JOB_ID]: 'far', [JOB_GROUP]: 'other' },
  ]);
  for (const prefix of 'abcd') await world.send(ids(prefix, 1500));
  await world.run(1000);
  await world.failOver();
  expect(await world.find('far')).toEqual([0]);
  const reads = vi.spyOn(History.prototype, 'readWithin');
  onTestFinished(() => reads.mockRestore());
  expect(await world.find('none')).toEqual([]);
  expect(await world.find('c7')).toEqual([3009]);
  expect(reads).toHaveBeenCalledTimes(1);
  await world.send(['far']);
  expect(await world.find('far')).toEqual([6002, 0]);
});

test('job ids: the next leader knows which are free by a cancellation', async () => {
  const world = await IdWorld.open('cancel', 3);
  await world.run(500);
  await world.send(['a', 'b']);
  const channel = world.client.rpc.connect(`broker-${world.leader}:19100`, { purpose: 'client', clientId: 'test' });
  const request = {
    groupId: 'g',
    topicId: world.topicId,
    partition: 0,
    offset: 0,
    furtherOffsets: [],
    change: 'cancel',
    requestId: '',
  } as const;
  const cancelled = await world.settle(channel.call(ShareApiService.alterJob, request, { timeoutMs: 10_000 }));
  expect(cancelled).toMatchObject({ outcome: 'changed', freesIds: true });
  await world.failOver();
  expect(dropped(await world.send(['a', 'b']))).toBe('1>1');
  expect(dropped(await world.send(['a']))).toBe('0>2');
});

test('ids: a clock that was a day ahead has neither freed the earlier ones, nor keeps its own for a day', async () => {
  const world = await IdWorld.open('clock', 1);
  await world.configure('queue.id.window.ms', '10000');
  const { process } = world.node(world.leader);
  await world.send(['before']);
  process.wallOffsetMs = 86_400_000;
  await world.run(2_000);
  await world.send(['during']);
  process.wallOffsetMs = 0;
  expect(dropped(await world.send(['before', 'during']))).toBe('0>0 1>1');
  await world.run(11_000);
  expect(dropped(await world.send(['before', 'during']))).toBe('');
});

test('ids: one from the future is not loaded again after later ones have expired', async () => {
  const world = await IdWorld.open('future', 1);
  await world.configure('queue.id.window.ms', '10000');
  const { process } = world.node(world.leader);
  process.wallOffsetMs = 86_400_000;
  await world.send(['during']);
  process.wallOffsetMs = 0;
  await world.send(['after']);
  process.wallOffsetMs = 3_600_000;
  expect(dropped(await world.send(['during', 'after']))).toBe('');
});
