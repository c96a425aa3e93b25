/**
 * Programs run on one of two clusters, under cuts and kills, through planned and forced failovers and failbacks.
 * `FAILOVER_SEEDS=7-9` selects seeds.
 */
import { env } from 'node:process';
import { present, randomInteger } from '@moldau/base';
import { string } from '@moldau/client';
import { sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { failBack, planFailback, type RecoveryPoint } from '../../src/index.ts';
import { type Done, Programs } from './failover-programs.ts';
import { CALL, LINK, MirrorWorld, type Site } from './mirror-world.ts';

const [FIRST = 1, LAST = FIRST] = (env['FAILOVER_SEEDS'] ?? '1-500').split('-').map(Number);
const SEEDS = Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index);
const TOPICS = ['in', 'out', 'jobs'];
/** Time before and after a broker's absence in which the acknowledgement of a job may be lost, without any mirror. */
const UNSURE_MS = 2_000;

test.each(env['FAILOVER_SEEDS'] ? SEEDS : sampled([...new Set([7, 2, 3, ...SEEDS])], 3))(
  'mirror failovers: seed %i',
  (seed) =>
    MirrorWorld.run({ seed, brokers: seed % 5 === 3 ? 3 : 1 }, async (world) => {
      const story = new Story(world, seed % 2 === 0);
      await story.begin();
      for (let rounds = story.any([2, 2, 3]); rounds > 0; rounds--) {
        await story.fault();
        await (story.any([true, true, false]) ? story.planned() : story.forced());
        await story.failBack();
      }
      await story.check();
    }),
);

class Story {
  readonly #world: MirrorWorld;
  readonly #random;
  readonly #programs = new Programs();
  readonly #app;
  readonly #copiers = new Map<Site, ReturnType<MirrorWorld['copier']>>();
  /** `topic value` of the records that the failbacks have saved. */
  readonly #saved = new Set<string>();
  /** Values of acknowledged records at or beyond the ends that a forced failover has reported. */
  readonly #reportedLost = new Set<string>();
  readonly #outages: { readonly startMs: number; readonly endMs: number }[] = [];
  readonly #forcedMs: number[] = [];
  /** Whether the programs follow a failover by themselves. Otherwise they are started again. */
  readonly #follows: boolean;
  #unfollowed: 'planned' | 'forced' | undefined;
  #active: Site;
  #standby: Site;

  constructor(world: MirrorWorld, follows: boolean) {
    this.#follows = follows;
    this.#world = world;
    this.#random = world.random.fork('story');
    [this.#active, this.#standby] = [world.east, world.west];
    const onFailover = (): void => {
      // Until now the programs may have used a source that a forced failover has left writable.
      if (this.#unfollowed === 'forced') this.#forcedMs.push(this.#nowMs);
      this.#unfollowed = undefined;
    };
    this.#app = world.machine('app', (ports) => {
      this.#programs.start(ports, {
        bootstrap: this.#active.grpc,
        ...(follows && { standby: this.#standby.grpc, onFailover }),
      });
      return Promise.resolve();
    });
  }

  any<T>(items: readonly T[]): T {
    return items[randomInteger(this.#random, 0, items.length)] as T;
  }

  async begin(): Promise<void> {
    await this.#active.admin.createTopics(TOPICS.map((name) => ({ name, partitions: 2 })));
    await this.#world.link();
    this.#startCopier();
    await this.#pause(3_000);
  }

  async fault(): Promise<void> {
    const [copier, site, startMs] = [this.#copier, this.any([this.#active, this.#standby]), this.#nowMs];
    const fault = this.any(['kill', 'losePower', 'cut'] as const);
    const machine = this.any([copier, this.any(site.brokers)]);
    if (fault === 'cut') this.#world.cut(copier.host, site);
    else machine[fault]();
    await this.#pause(3_000);
    if (fault === 'cut') this.#world.network.healAll();
    else machine.start();
    if (fault !== 'cut' && machine !== copier && site === this.#active) {
      await this.#untilServing(site);
      this.#outages.push({ startMs: startMs - UNSURE_MS, endMs: this.#nowMs + UNSURE_MS });
    }
    await this.#pause(3_000);
  }

  async planned(): Promise<void> {
    await this.#world.until('a copier reports', async () => (await this.#world.status(this.#standby)).isCopierRunning);
    const points = await this.#failOver(false);
    expect(points.map(({ missingRecords }) => missingRecords)).toEqual([0, 0, 0, 0, 0, 0, 0]);
    if (this.#follows) return await this.#untilFollowed();
    this.#app.kill();
    this.#app.start();
  }

  async forced(): Promise<void> {
    const lost = this.#active;
    if (this.any([true, false])) this.#world.cut(this.#copier.host, lost);
    await this.#pause(2_000);
    for (const machine of lost.machines) machine.losePower();
    if (!this.#follows) this.#app.losePower();
    this.#forcedMs.push(this.#nowMs);
    const points = await this.#failOver(true);
    if (!this.#follows) this.#app.start();
    this.#world.network.healAll();
    for (const machine of lost.machines) machine.start();
    await this.#untilServing(lost);
    await this.#untilFollowed();
    const leftMs = present(this.#forcedMs.at(-1), 'the time at which the programs left');
    for (const { topic, partition, endOffset } of points)
      for (const each of this.#programs.acknowledged.filter(({ atMs }) => atMs <= leftMs))
        if (each.topic === topic && each.partition === partition && each.offset >= endOffset)
          this.#reportedLost.add(each.value);
  }

  async failBack(): Promise<void> {
    await this.#pause(2_000);
    const clusters = this.#world.clusters(this.#active, this.#standby);
    await using _ = clusters.source;
    const plan = await planFailback(
      clusters,
      { name: LINK, sourceAddresses: this.#active.kafka, sourceProfile: '' },
      CALL,
    );
    for (const { topic, savedTopic } of await failBack(clusters, plan, CALL))
      for (const value of await valuesIn(this.#standby, savedTopic)) this.#saved.add(`${topic} ${value}`);
    this.#startCopier();
  }

  async check(): Promise<void> {
    const [programs, world] = [this.#programs, this.#world];
    const sentBefore = programs.acknowledged.length;
    await world.until('the producer goes on', () => programs.acknowledged.length > sentBefore + 2);
    programs.isSending = false;
    await world.sleep(500);
    const [inputs, jobs] = [await valuesIn(this.#active, 'in'), await valuesIn(this.#active, 'jobs')];
    const stored = [...inputs, ...jobs];
    expect(repeated(stored), 'records that are stored twice').toEqual([]);
    const lost = programs.acknowledged.filter(({ value }) => !stored.includes(value));
    expect(
      lost.filter(({ value }) => !this.#reportedLost.has(value)),
      'losses that were not reported',
    ).toEqual([]);
    expect(
      lost.filter(({ topic, value }) => !this.#saved.has(`${topic} ${value}`)),
      'losses that were not saved',
    ).toEqual([]);

    await world.until('the group has read all records', () => covers(programs.read, inputs));
    await world.until('all jobs are finished', () => covers(programs.finished, jobs));
    let outputs: string[] = [];
    await world.until('each input has an output', async () => {
      outputs = await valuesIn(this.#active, 'out');
      return inputs.every((value) => outputs.includes(value) || this.#saved.has(`out ${value}`));
    });
    const sent = (value: string) => present(programs.sent.get(value), 'a sent record');
    const doubled = repeated(outputs).filter((value) => !this.#isForcedWithin(sent(value).atMs, Infinity));
    expect(doubled, 'outputs that are committed twice').toEqual([]);
    expect(this.#redone(programs.committed, programs.read), 'records that are read after their commit').toEqual([]);
    const sure = programs.finished.filter(
      ({ atMs }) => !this.#outages.some((it) => it.startMs <= atMs && atMs <= it.endMs),
    );
    expect(this.#redone(sure, programs.finished), 'jobs that ran twice').toEqual([]);
    expect(
      programs.finished.filter(({ value, atMs }) => atMs < sent(value).dueMs),
      'early jobs',
    ).toEqual([]);
    this.#app.kill();
    for (const topic of TOPICS) for (const partition of [0, 1]) await world.expectEqual(topic, partition);
  }

  /** Returns what is done again later, without a forced failover in between. */
  #redone(settled: readonly Done[], all: readonly Done[]): Done[] {
    return settled.filter(({ value, atMs }) =>
      all.some((later) => later.value === value && later.atMs > atMs && !this.#isForcedWithin(atMs, later.atMs)),
    );
  }

  #isForcedWithin(startMs: number, endMs: number): boolean {
    return this.#forcedMs.some((atMs) => startMs <= atMs && atMs <= endMs);
  }

  async #failOver(isForced: boolean): Promise<RecoveryPoint[]> {
    if (this.#follows) this.#unfollowed = isForced ? 'forced' : 'planned';
    const points = await this.#world.failOver(isForced, { from: this.#active, to: this.#standby, timeoutMs: 60_000 });
    [this.#active, this.#standby] = [this.#standby, this.#active];
    return points;
  }

  /** A copier stays when its link fails over, and takes up the link that a later failback stores. */
  #startCopier(): void {
    const to = this.#standby;
    if (!this.#copiers.has(to)) this.#copiers.set(to, this.#world.copier(`copier-${to.name}`, this.#active, to));
  }

  #untilFollowed(): Promise<void> {
    return this.#world.until('the programs have left the old source', () => this.#unfollowed === undefined);
  }

  async #untilServing(site: Site): Promise<void> {
    for (const topic of TOPICS) await valuesIn(site, topic);
  }

  #pause(msMax: number): Promise<void> {
    return this.#world.sleep(randomInteger(this.#random, 50, msMax));
  }

  get #copier() {
    return present(this.#copiers.get(this.#standby), 'the copier');
  }

  get #nowMs(): number {
    return this.#world.ports.clock.wallMs();
  }
}

async function valuesIn({ client }: Site, topic: string): Promise<string[]> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', value: string() });
  const values: string[] = [];
  for await (const { value } of consumer) values.push(String(value));
  return values;
}

function covers(history: readonly Done[], values: readonly string[]): boolean {
  return values.every((value) => history.some((each) => each.value === value));
}

function repeated(values: readonly string[]): string[] {
  return [...Map.groupBy(values, (value) => value)].flatMap(([value, all]) => (all.length > 1 ? value : []));
}
