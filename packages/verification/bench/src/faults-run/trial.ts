import { setTimeout as delay } from 'node:timers/promises';
import { present, unreachable } from '@moldau/base';
import { readBack } from '@moldau/chaos';
import { type Client, MoldauError } from '@moldau/client';
import { activeController, ensureTopic, type PartitionFacts, partitionsOf } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { castAround, FAULTS, type Harm, ZONES } from '../faults/faults.ts';
import { type Measured, SENDERS, type Sender, type Setup } from '../faults/steps.ts';
import { type Acknowledgement, lostOf, outMs, PARTITIONS, type Period, type StoredRecord } from './acknowledgements.ts';
import { KeyRace } from './key-race.ts';
import { nowMs, send } from './senders.ts';
import type { Site } from './site.ts';
import type { ZoneCluster } from './zone-cluster.ts';

/** All senders get prompt acknowledgements for this long before a fault. */
const CALM_MS = 3_000;
const STUTTER = { frozenMs: 1_500, thawedMs: 50 };
/** Share of the fault after which the cluster is asked what is wrong. */
const DIAGNOSIS_AT = 0.85;
const CALL = { timeoutMs: 5_000 };
/** A replica that is still out of sync after this time waits for the end of a delay. */
const CATCH_UP_MS = 2_000;
const READ_DEADLINE_MS = 90_000;
/** Kafka's controllers write twice a second when idle, so a healthy voter may be a little behind. */
const VOTER_LAG_MAX = 2;

/** One fault, with a new topic and new clients: `prepare`, `suffer`, `check`. After a failure of any of them, `end`. */
export class Trial {
  readonly #setup: Setup;
  readonly #site: Site;
  readonly #cluster: ZoneCluster;
  readonly #senders: readonly Sender[];
  readonly #race: KeyRace | undefined;
  readonly #topic = `trial-${Date.now()}`;
  readonly #acknowledged: Acknowledgement[] = [];
  readonly #notes = new Set<string>();
  readonly #caveats = new Set<string>();
  readonly #stop = new AbortController();
  readonly #restarted = new Set<number>();
  #sending: Promise<unknown> | undefined;
  #period: Period | undefined;
  #senderFailure: unknown;

  constructor(setup: Setup, site: Site, cluster: ZoneCluster) {
    this.#setup = setup;
    this.#site = site;
    this.#cluster = cluster;
    this.#senders = setup.racesKeys ? ['grpc'] : SENDERS[setup.system];
    this.#race = setup.racesKeys ? new KeyRace(this.#topic) : undefined;
  }

  /** Resolves when the cluster is whole, each broker leads one partition, and all senders are served promptly. */
  async prepare(): Promise<void> {
    await using client = this.#cluster.connect();
    await this.#untilWhole(client);
    const assignments = PARTITIONS.map((partition) => ({
      partition,
      brokerIds: [...ZONES.slice(partition), ...ZONES.slice(0, partition)],
    }));
    // After a cut, Kafka's brokers may not know yet that their controller has fenced them.
    await this.#cluster.until('a new topic', async () => {
      await ensureTopic(client, { name: this.#topic, assignments });
      for (const topic of this.#race?.topics ?? []) await ensureTopic(client, { ...topic, assignments });
      return true;
    });
    await this.#untilBalanced(client);
    this.#race?.start();
    const senders = this.#senders;
    this.#sending = Promise.all(
      senders.map((sender) =>
        send(sender, {
          topic: this.#topic,
          python: this.#setup.python,
          signal: this.#stop.signal,
          onAcknowledged: (record) => this.#acknowledged.push({ ...record, sender }),
          onFailed: (code) => this.#caveats.add(`${sender} gave up records with ${code}`),
        }).catch((error: unknown) => {
          this.#senderFailure = error;
        }),
      ),
    );
    await this.#cluster.until('prompt acknowledgements without a fault', () => {
      if (this.#senderFailure) throw this.#senderFailure;
      const recent = { startMs: nowMs() - CALM_MS, endMs: nowMs() };
      return senders.every((sender) => outMs(this.#acknowledged, sender, recent) === 0);
    });
    await this.#cluster.checkSettings(this.#topic);
  }

  async suffer({ name, seconds }: { readonly name: string; readonly seconds: number }): Promise<void> {
    const cast = castAround(await this.#activeControllerWhenBalanced());
    const harms = present(FAULTS.get(name), 'a known fault')(cast);
    this.#notes.add(harms.map(harmText).join(', '));
    const startMs = nowMs();
    const endMs = startMs + seconds * 1000;
    this.#period = { startMs, endMs };
    const inflict = async (): Promise<void> => {
      for (const harm of harms) await this.#inflict(harm, endMs);
    };
    const diagnose = async (): Promise<void> => {
      await delay(seconds * 1000 * DIAGNOSIS_AT);
      if (this.#setup.system === 'moldau') await this.#diagnose(cast.bystander);
    };
    await Promise.all([inflict(), diagnose(), delay(seconds * 1000)]);
  }

  /** Ends the fault, and reads all records back when every replica is in sync again. */
  async check(): Promise<Measured> {
    await this.#heal();
    if (this.#senderFailure) throw this.#senderFailure;
    await using client = this.#cluster.connect();
    await this.#untilWhole(client);
    await this.#untilInSync(client);
    const read: StoredRecord[] = [];
    const signal = AbortSignal.timeout(READ_DEADLINE_MS);
    await readBack(
      client,
      this.#topic,
      ({ partition, offset }, { value }) =>
        read.push({ partition, offset: Number(offset), name: value?.trimEnd() ?? '' }),
      { signal },
    );
    if (signal.aborted) throw new DevError(`the records were not read back within ${READ_DEADLINE_MS / 1000} s`);
    const period = present(this.#period, 'the time of the fault');
    const race = await this.#race?.finish(period);
    await client.admin().deleteTopics([this.#topic, ...(this.#race?.topics ?? []).map(({ name }) => name)]);
    const lost = lostOf(this.#acknowledged, read);
    if (lost.length > 0) this.#notes.add(`the first lost record: ${JSON.stringify(lost[0])}`);
    return {
      kind: 'measured',
      outSeconds: Object.fromEntries(
        this.#senders.map((sender) => [sender, outMs(this.#acknowledged, sender, period) / 1000]),
      ),
      acknowledged: this.#acknowledged.length,
      lost: lost.length,
      crashes: this.#cluster.takeCrashes(),
      caveats: [...this.#caveats],
      notes: [...this.#notes],
      race,
    };
  }

  /** Ends the fault and the senders. */
  async end(): Promise<void> {
    await this.#heal();
    await this.#race?.close();
  }

  /** The race goes on, because the old leader returns only now. */
  async #heal(): Promise<void> {
    this.#stop.abort();
    await this.#site.heal();
    this.#cluster.thaw();
    await this.#sending;
  }

  async #inflict(harm: Harm, endMs: number): Promise<void> {
    switch (harm.kind) {
      case 'kill':
        return await this.#cluster.kill(harm.node);
      case 'freeze':
        return this.#cluster.freeze(harm.node);
      case 'disk-hang':
        return await this.#site.setDisk(harm.node, 'frozen');
      case 'disk-stutter':
        while (nowMs() < endMs) {
          await this.#site.setDisk(harm.node, 'frozen');
          await delay(STUTTER.frozenMs);
          await this.#site.setDisk(harm.node, 'thawed');
          await delay(STUTTER.thawedMs);
        }
        return;
      case 'drop':
      case 'drop-large':
        return await this.#site.drop(harm);
      default:
        return unreachable(harm);
    }
  }

  /** Notes the problems that `moldau why` lists. To start that command would take processor time from the nodes. */
  async #diagnose(zone: number): Promise<void> {
    await using client = this.#cluster.connect([zone]);
    try {
      // Brokers flap because earlier trials have restarted them.
      const problems = (await client.admin().describeProblems({}, CALL)).filter(
        ({ kind }) => kind !== 'broker-flapping',
      );
      if (problems.length === 0) this.#notes.add('why: no problem');
      for (const { summary, cause } of problems) this.#notes.add(`why: ${summary}${cause && `: ${cause}`}`);
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      this.#notes.add(`why failed: ${error.message}`);
    }
  }

  async #untilWhole(client: Client): Promise<void> {
    await this.#cluster.until('three healthy brokers and controllers', async () => {
      const { brokers } = await client.admin().describeCluster(CALL);
      for (const { brokerId, demotedFor } of brokers) {
        if (!demotedFor || this.#restarted.has(brokerId)) continue;
        // A restart ends a demotion, which could otherwise last another minute.
        this.#restarted.add(brokerId);
        await this.#cluster.kill(brokerId);
      }
      if (brokers.filter(({ fenced, demotedFor }) => !fenced && !demotedFor).length < ZONES.length) return false;
      const { commitOffset, voters } = await client.admin().describeQuorum(CALL);
      return voters.every(({ logEndOffset }) => commitOffset - logEndOffset <= VOTER_LAG_MAX);
    });
  }

  /** Moldau keeps a follower that was slow in earlier trials out for up to a minute, unless it restarts. */
  async #untilInSync(client: Client): Promise<void> {
    let dueMs = nowMs() + CATCH_UP_MS;
    await this.#cluster.until('all replicas to be in sync after the fault', async () => {
      const partitions = await partitionsOf(client, this.#topic, CALL.timeoutMs);
      const late = ZONES.find((broker) => partitions.some(({ isr }) => !isr.includes(broker)));
      if (this.#setup.system === 'moldau' && late !== undefined && nowMs() > dueMs && !this.#restarted.has(late)) {
        this.#restarted.add(late);
        await this.#cluster.kill(late);
        await this.#untilWhole(client);
        dueMs = nowMs() + CATCH_UP_MS;
      }
      return areInSync(partitions);
    });
  }

  /** Checks the leaders again, because the trial may have waited long for the other system. */
  async #activeControllerWhenBalanced(): Promise<number> {
    await using client = this.#cluster.connect();
    await this.#untilBalanced(client);
    return await activeController(client);
  }

  #untilBalanced(client: Client): Promise<void> {
    const topic = this.#topic;
    return this.#cluster.until('balanced leaders', async () => {
      const partitions = await partitionsOf(client, topic, CALL.timeoutMs);
      if (!areInSync(partitions)) return false;
      const moved = partitions
        .filter(({ leader, replicas }) => leader !== replicas[0])
        .map(({ partition }) => ({ topic, partition }));
      // Kafka would move them back only after five minutes.
      if (moved.length > 0) await client.admin().electLeaders(moved, CALL);
      return moved.length === 0;
    });
  }
}

function areInSync(partitions: readonly PartitionFacts[]): boolean {
  return partitions.filter(({ isr }) => isr.length === ZONES.length).length === PARTITIONS.length;
}

function harmText(harm: Harm): string {
  return 'node' in harm
    ? `${harm.kind} of node ${harm.node}`
    : `${harm.kind} between ${harm.these.join()} and ${harm.those.join()}`;
}
