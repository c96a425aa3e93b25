import { ACCEPT, batchOf, recordsOf, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { SHARE_STATE_TOPIC } from '@moldau/coordinators';
import { shareAcknowledge, shareFetch } from '@moldau/kafka-protocol';
import { SimRandom } from '@moldau/sim-host';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';

const BROKERS = [1, 2, 3];
const STEPS = 60;
const SEEDS = ['67', ...Array.from({ length: 20 }, (_, index) => `${index}`)];

/** The time at which each record was confirmed as done; infinite while the response is missing, or if it was lost. */
type Confirmed = Map<string, number>;

/** A member that goes to the current leader and accepts most of what it gets. */
class Worker {
  readonly #world: ShareWorld;
  readonly #random: SimRandom;
  readonly #confirmed: Confirmed;
  readonly #name: string;
  #runs = 0;
  #member: ShareMember | undefined;
  #sentMs = 0;
  #fetch: number | undefined;
  #acknowledging: { readonly sent: number; readonly texts: readonly string[] } | undefined;

  constructor(world: ShareWorld, random: SimRandom, confirmed: Confirmed, name: string) {
    this.#world = world;
    this.#random = random;
    this.#confirmed = confirmed;
    this.#name = name;
  }

  /** Does what is possible now, without waiting. */
  step(): void {
    const { leader, scheduler } = this.#world;
    const isStuck = scheduler.nowMs - this.#sentMs > 3000;
    if (this.#member === undefined || this.#member.client.closed !== undefined || isStuck) {
      this.#member?.client.close();
      this.#member = undefined;
      this.#fetch = undefined;
      this.#acknowledging = undefined;
      if (leader < 0 || !this.#world.isUp(leader)) return;
      this.#member = new ShareMember(this.#world, `${this.#name}-${++this.#runs}`, leader);
      this.#sentMs = scheduler.nowMs;
    }
    if (this.#acknowledging !== undefined) this.#takeOutcome(this.#member, this.#acknowledging);
    else if (this.#fetch !== undefined) this.#takeRecords(this.#member, this.#fetch);
    else {
      this.#sentMs = scheduler.nowMs;
      this.#fetch = this.#member.sendFetch({ maxWaitMs: 200, maxRecords: 5 });
    }
  }

  #takeRecords(member: ShareMember, fetch: number): void {
    const response = member.client.take(shareFetch, 2, fetch);
    if (response === undefined) return;
    this.#fetch = undefined;
    if ((response.errorCode || response.responses[0]?.partitions[0]?.errorCode) !== 0) {
      // The leader has changed. The next step opens a session at the new one.
      if (response.errorCode !== 0 || response.responses.length > 0) member.client.close();
      return;
    }
    const records = recordsOf(response);
    for (const { text } of records) {
      const confirmedMs = this.#confirmed.get(text) ?? Number.POSITIVE_INFINITY;
      if (confirmedMs < this.#sentMs) throw new Error(`${text} was confirmed and is delivered again`);
    }
    // Some records are left to their locks.
    const accepted = records.filter(() => this.#random.between(0, 10) >= 1);
    if (accepted.length === 0) return;
    const sent = member.sendAcknowledge(
      accepted.map(({ offset }) => ({ firstOffset: offset, lastOffset: offset, acknowledgeTypes: [ACCEPT] })),
    );
    const texts = accepted.map(({ text }) => text);
    for (const text of texts) if (!this.#confirmed.has(text)) this.#confirmed.set(text, Number.POSITIVE_INFINITY);
    this.#acknowledging = { sent, texts };
  }

  #takeOutcome(member: ShareMember, of: { readonly sent: number; readonly texts: readonly string[] }): void {
    const response = member.client.take(shareAcknowledge, 2, of.sent);
    if (response === undefined) return;
    this.#acknowledging = undefined;
    if ((response.errorCode || response.responses[0]?.partitions[0]?.errorCode) !== 0) return;
    for (const text of of.texts) this.#confirmed.set(text, this.#world.scheduler.nowMs);
  }
}

/**
 * Members share the records of a partition while brokers are killed or cut off, and the leaders of the partition and of
 * the share state change. No confirmed record may be delivered again, and each record must have been accepted in the end.
 */
async function run(seed: string): Promise<void> {
  const random = new SimRandom(`share faults ${seed}`);
  const world = new ShareWorld(seed, {
    topicPartitions: 1,
    writeTimeoutMs: 1000,
  });
  await world.openWith(3, { 'share.record.lock.duration.ms': '3000', 'share.delivery.count.limit': '1000' });
  await new ShareMember(world, 'first').fetch({ maxWaitMs: 3000 });
  const confirmed: Confirmed = new Map();
  const workers = ['a', 'b', 'c'].map((name) => new Worker(world, random, confirmed, name));
  const produced = new Set<string>();
  const stateTopic = world.controller.image.topicIds.get(SHARE_STATE_TOPIC) ?? '';
  for (let step = 0; step < STEPS; step++) {
    if (world.leader > 0 && world.isUp(world.leader)) {
      const producer = world.producer(world.leader);
      const texts = [`${step}a`, `${step}b`];
      const correlation = producer.send(world.topicId, batchOf(texts));
      await work(world, workers, random.between(50, 600));
      if (producer.results.get(correlation)?.errorCode === 0) for (const text of texts) produced.add(text);
      producer.close();
    } else await work(world, workers, 300);
    await inflict(world, random, random.between(0, 2) < 1 ? stateTopic : world.topicId);
  }
  world.network.healAll();
  for (const id of BROKERS) if (!world.isUp(id)) await world.startBroker(id);
  const isDone = (): boolean => [...produced].every((text) => confirmed.has(text));
  for (let count = 0; count < 100 && !isDone(); count++) await work(world, workers, 1000);
  expect([...produced].filter((text) => !confirmed.has(text))).toEqual([]);
  expect(confirmed.size).toBeGreaterThan(STEPS / 2);
}

async function work(world: ShareWorld, workers: readonly Worker[], ms: number): Promise<void> {
  for (const untilMs = world.scheduler.nowMs + ms; world.scheduler.nowMs < untilMs; ) {
    for (const worker of workers) worker.step();
    await world.run(20);
  }
}

async function inflict(world: ShareWorld, random: SimRandom, topicId: string): Promise<void> {
  const leader = world.controller.image.topics.get(topicId)?.partitions[0]?.leader ?? -1;
  const id = leader > 0 && random.between(0, 2) < 1 ? leader : Math.floor(random.between(1, 4));
  const dead = BROKERS.filter((each) => !world.isUp(each));
  const kind = Math.floor(random.between(0, 12));
  if (kind <= 1 && dead.length === 0) {
    world.kill(id);
    if (kind === 1) world.node(id).disk.losePower();
  } else if (kind <= 4 && dead[0] !== undefined) {
    await world.startBroker(dead[0]);
  } else if (kind === 5) {
    world.network.partition(`broker-${id}`, random.between(0, 2) < 1 ? 'controller' : `broker-${(id % 3) + 1}`);
  } else if (kind <= 7) {
    world.network.healAll();
  } else if (kind <= 9) {
    world.controller.moveLeader(topicId, 0, (id % 3) + 1);
  }
}

test.each(sampled(SEEDS, 4))(
  'share groups: confirmed records stay done through faults, and none is lost, seed %s',
  async (seed) => {
    await run(seed);
  },
);

test('share groups: an acknowledgement is not confirmed while it cannot be stored', async () => {
  const world = new ShareWorld('unstored', { topicPartitions: 1, writeTimeoutMs: 1000 });
  await world.openWith(3);
  const member = new ShareMember(world, 'a');
  await member.fetch({ maxWaitMs: 3000 });
  const producer = world.producer(world.leader);
  await producer.answer(producer.send(world.topicId, batchOf(['job'])));
  expect(await member.fetch({ maxWaitMs: 3000 })).toMatchObject([{ offset: 0 }]);
  for (const id of BROKERS) if (id !== world.leader) world.network.partition(`broker-${id}`, `broker-${world.leader}`);

  const sent = member.sendAcknowledge([{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [ACCEPT] }]);
  await world.run(500);
  expect(member.client.take(shareAcknowledge, 2, sent), 'answered before it was stored').toBeUndefined();
});
