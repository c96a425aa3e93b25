import type { NodeId } from '@moldau/base';
import { type CompressionType, type Producer, string } from '@moldau/client';
import { splitBatches } from '@moldau/records';
import { type Life, SimProcess } from '@moldau/sim-host';
import { DamageCluster, type Replica, type ServedBatch } from './damage-cluster.ts';

const TOPICS: readonly { readonly name: string; readonly compression: CompressionType }[] = [
  { name: 'plain', compression: 'none' },
  { name: 'gzip', compression: 'gzip' },
  { name: 'zstd', compression: 'zstd' },
];
const PARTITIONS = 3;
const FIRST_BATCHES = 40;
const STRIKES_PER_ROUND = 12;
/** Extra time for the checkpoint that follows a write. Checkpoints run every 1.5 s. */
const QUIET_MS = 4_000;
/**
 * Time from the damage to the last repair. The scrubber reads everything every 3 s, and fetching a replica again takes
 * a second or two.
 */
const REPAIRED_MS_MAX = 20_000;

/** Kinds of files, by name. Each kind is hit equally often, however many files it has. */
const KINDS = {
  segment: /\/\d{20}\.log$/,
  shared: /\/shared-\d+$/,
  index: /\.index$/,
  state: /\.state$/,
  journal: /\/journal\/\d{20}\.frames$/,
  checkpoint: /\/checkpoint(\.copy)?$/,
  meta: /\/meta(\.copy)?$/,
  mark: /\/(clean|unreported)$/,
} as const;
type Kind = keyof typeof KINDS;

interface Damage {
  readonly kind: Kind;
  readonly brokerId: NodeId;
  readonly path: string;
  /** Content of the file after the damage. */
  readonly after: Buffer;
}

/** State of the broker when its files are damaged. It is started again after all but the first. */
type Moment = 'running' | 'stopped' | 'killed' | 'killed under load' | 'without power';
const MOMENTS: readonly Moment[] = ['running', 'stopped', 'killed', 'running', 'killed under load', 'without power'];

export interface DamageReport {
  readonly struck: number;
  readonly byKind: Readonly<Record<string, number>>;
  readonly byMoment: Readonly<Record<string, number>>;
  readonly repaired: number;
  readonly servedBatches: number;
  readonly rejectedReads: number;
  /** Longest time of a round from the damage to the last repair. */
  readonly slowestMs: number;
  readonly virtualMs: number;
}

/**
 * Runs rounds of damage. Each round damages files of one replica of each partition, while its broker runs or before it
 * starts. The next round starts when all replicas are equal again. Consumers read every replica throughout.
 */
export async function runDamage(seed: number, count: number): Promise<DamageReport> {
  const run = new DamageRun(seed);
  await run.open();
  while (run.struck < count) await run.round(Math.min(STRIKES_PER_ROUND, count - run.struck));
  return run.finish();
}

class DamageRun {
  readonly #cluster: DamageCluster;
  readonly #random;
  #producers: Producer<Uint8Array, string>[] | undefined;
  /** Maps a partition to the content that all its replicas had when they were last equal. */
  readonly #truth = new Map<string, Buffer>();
  readonly #served: ServedBatch[] = [];
  readonly #unrepaired: Damage[] = [];
  readonly #byKind: Record<string, number> = {};
  readonly #byMoment: Record<string, number> = {};
  #rounds = 0;
  #written = 0;
  #servedBatches = 0;
  #slowestMs = 0;
  struck = 0;

  constructor(seed: number) {
    this.#cluster = new DamageCluster(seed, { logDirectories: 1 + (seed % 2), segmentBytes: 8_192 + (seed % 3) });
    this.#random = this.#cluster.random.fork('strikes');
  }

  async open(): Promise<void> {
    const { client } = this.#cluster;
    await this.#cluster.until('the boot', () => this.#cluster.isWhole(), 60_000);
    const configs = { 'segment.bytes': '8192', 'retention.ms': '-1' };
    const topics = TOPICS.map(({ name }) => ({ name, partitions: PARTITIONS, replicationFactor: 3, configs }));
    await this.#cluster.settle(client.admin().createTopics(topics));
    for (let batch = 0; batch < FIRST_BATCHES; batch++) {
      await this.#write();
      await this.#cluster.run(20);
    }
    await this.#whole([]);
  }

  async round(strikes: number): Promise<void> {
    const moment = MOMENTS[this.#rounds++ % MOMENTS.length] ?? 'running';
    this.#cluster.ring.add('test', 'info', 'round started', { moment, round: this.#rounds });
    if (moment === 'running') await this.#whileRunning(strikes);
    else await this.#whileDown(strikes, moment);
    for (let more = 0; more < 3; more++) await this.#write();
    const struckMs = this.#cluster.scheduler.nowMs;
    await this.#whole(this.#unrepaired);
    this.#slowestMs = Math.max(this.#slowestMs, this.#cluster.scheduler.nowMs - struckMs);
  }

  /** Restarts all brokers cleanly, which would reveal remaining damage. */
  async finish(): Promise<DamageReport> {
    for (const [brokerId] of this.#cluster.brokers) {
      await this.#stop(brokerId);
      this.#cluster.brokers.get(brokerId)?.start();
      await this.#whole([]);
    }
    const { rejectedReads, scheduler } = this.#cluster;
    const left = this.#unrepaired.filter((damage) => this.#isLeft(damage));
    return {
      struck: this.struck,
      byKind: this.#byKind,
      byMoment: this.#byMoment,
      repaired: this.struck - left.length,
      servedBatches: this.#servedBatches,
      rejectedReads,
      slowestMs: Math.round(this.#slowestMs),
      virtualMs: Math.round(scheduler.nowMs),
    };
  }

  /**
   * Damages one replica of each partition. Files that belong to a whole data directory are damaged on one broker only.
   */
  async #whileRunning(strikes: number): Promise<void> {
    const victims = new Map<string, NodeId>();
    for (const { name } of this.#cluster.replicas()) if (!victims.has(name)) victims.set(name, this.#anyBroker());
    const common = this.#anyBroker();
    const hit = this.#cluster.replicas().filter(({ name, brokerId }) => victims.get(name) === brokerId);
    const files = [...this.#cluster.brokers].flatMap(([brokerId, { disk }]) =>
      disk
        .files()
        .filter(({ path }) => {
          const isReplica = /\.(log|index|state)$/.test(path);
          const isHit = hit.some(
            (replica) => replica.brokerId === brokerId && path.startsWith(`${replica.directory}/`),
          );
          return isReplica ? isHit : brokerId === common && path.startsWith('/broker/log');
        })
        .map((file) => ({ ...file, brokerId })),
    );
    await this.#strike(files, strikes, 'running');
  }

  async #whileDown(strikes: number, moment: Exclude<Moment, 'running'>): Promise<void> {
    const brokerId = this.#anyBroker();
    const machine = this.#cluster.brokers.get(brokerId);
    if (machine === undefined) throw new Error('unknown broker');
    if (moment === 'stopped') await this.#stop(brokerId);
    else if (moment === 'killed under load') {
      const writing = Promise.all(Array.from({ length: 5 }, () => this.#send()));
      await this.#cluster.run(this.#random.between(1, 15));
      machine.kill();
      await this.#cluster.settle(writing);
    } else if (moment === 'killed') machine.kill();
    else machine.losePower();
    const files = machine.disk.files().filter(({ path }) => path.startsWith('/broker/log'));
    // After a crash under load, rot in the journal's last flush looks like a torn write, so the journal is left alone.
    const isTold = (path: string): boolean => moment !== 'killed under load' || !KINDS.journal.test(path);
    await this.#strike(
      files.filter(({ path }) => isTold(path)).map((file) => ({ ...file, brokerId })),
      strikes,
      moment,
    );
    machine.start();
  }

  async #stop(brokerId: NodeId): Promise<void> {
    let isStopped = false;
    this.#cluster.brokers.get(brokerId)?.stop(() => {
      isStopped = true;
    });
    await this.#cluster.until('a clean stop', () => isStopped, 30_000);
  }

  async #strike(
    files: readonly { readonly path: string; readonly size: number; readonly brokerId: NodeId }[],
    strikes: number,
    moment: Moment,
  ): Promise<void> {
    const taken = new Set<string>();
    for (let left = strikes; left > 0; left--) {
      const kinds = (Object.keys(KINDS) as Kind[]).map((kind) => {
        const free = files.filter((file) => file.size > 0 && KINDS[kind].test(file.path) && !taken.has(keyOf(file)));
        return { kind, free };
      });
      const { kind, free } = this.#pick(kinds.filter(({ free: some }) => some.length > 0));
      const file = this.#pick(free);
      taken.add(keyOf(file));
      const isCut = this.#random.chance(0.3);
      // The four bytes after the header of a journal file are unused, and no read verifies them.
      const isSpare = (at: number): boolean => kind === 'journal' && at >= 28 && at < 32;
      const drawn = Math.floor(this.#random.between(0, file.size));
      const position = isSpare(drawn) ? 0 : drawn;
      const { disk } = this.#cluster.brokers.get(file.brokerId) ?? {};
      if (disk === undefined) throw new Error('unknown broker');
      if (isCut) await this.#cut(file, position);
      else disk.flipBit(file.path, position, Math.floor(this.#random.between(0, 8)));
      const how = isCut ? 'cut' : 'flip';
      this.#cluster.ring.add('test', 'info', how, {
        path: file.path,
        position,
        size: file.size,
        broker: file.brokerId,
      });
      this.#unrepaired.push({ ...file, kind, after: Buffer.from(disk.contents(file.path) ?? []) });
      this.#byKind[`${how} ${kind}`] = (this.#byKind[`${how} ${kind}`] ?? 0) + 1;
      this.#byMoment[moment] = (this.#byMoment[moment] ?? 0) + 1;
      this.struck++;
    }
  }

  /** Truncates the file from outside the broker's process. */
  async #cut({ path, brokerId }: { readonly path: string; readonly brokerId: NodeId }, size: number): Promise<void> {
    const { scheduler, brokers } = this.#cluster;
    const process = new SimProcess(scheduler, { name: 'vandal' });
    const life: Life = process.start();
    const disk = brokers.get(brokerId)?.disk.mount(life);
    const work = async (): Promise<void> => {
      const file = await disk?.open(path, { lane: 'bulk', mode: 'existing' });
      await file?.truncate(size);
      await file?.sync();
      await file?.close();
    };
    await this.#cluster.settle(work());
    process.kill();
  }

  /**
   * Waits until all replicas are in sync, equal, and still hold their earlier content. Reads every replica meanwhile.
   */
  async #whole(damages: readonly Damage[]): Promise<void> {
    const { scheduler } = this.#cluster;
    const untilMs = scheduler.nowMs + REPAIRED_MS_MAX + QUIET_MS;
    for (;;) {
      await this.#cluster.run(500);
      await this.#readAll();
      const complaints = this.#complaints(damages);
      if (complaints.length === 0) break;
      if (scheduler.nowMs > untilMs) throw new Error(`${complaints.join('\n')}\n${this.#cluster.lastLines(150)}`);
    }
    this.#learn();
    // The journal is trimmed by whole files, so damage in unused parts stays until then.
    const left = this.#unrepaired.filter((damage) => this.#isLeft(damage));
    this.#unrepaired.splice(0, this.#unrepaired.length, ...left);
  }

  #complaints(damages: readonly Damage[]): string[] {
    if (!this.#cluster.isWhole()) return ['some replicas are not in sync'];
    const complaints = damages
      .filter((damage) => damage.kind !== 'journal' && this.#isLeft(damage))
      .map(({ path, brokerId }) => `broker ${brokerId} has not repaired ${path}`);
    const copies = new Map<string, Replica[]>();
    for (const replica of this.#cluster.replicas())
      copies.set(replica.name, [...(copies.get(replica.name) ?? []), replica]);
    if (copies.size < TOPICS.length * PARTITIONS) complaints.push('some replicas are missing');
    for (const [name, replicas] of copies) {
      const [first, ...others] = replicas.map((replica) => this.#cluster.stored(replica));
      if (first === undefined || others.length < 2) complaints.push(`${name} has ${replicas.length} replicas`);
      else if (!others.every((other) => other.equals(first))) complaints.push(`replicas of ${name} differ`);
      else if (!first.subarray(0, this.#truth.get(name)?.length ?? 0).equals(this.#truth.get(name) ?? Buffer.alloc(0)))
        complaints.push(`${name} has lost earlier records`);
      else if (replicas.some(({ endOffset }) => endOffset !== endOf(first)))
        complaints.push(`the segments of ${name} are not complete yet`);
    }
    return complaints;
  }

  async #readAll(): Promise<void> {
    const partitions = new Map(TOPICS.flatMap(({ name }) => [0, 1, 2].map((partition) => [`${name}/${partition}`, 0])));
    for (const [brokerId, { running }] of this.#cluster.brokers) {
      if (running) this.#served.push(...(await this.#cluster.settle(this.#cluster.readFrom(brokerId, partitions))));
    }
  }

  /**
   * Takes the content of the replicas, which are all equal now, as the reference, and judges all reads since the last
   * call.
   */
  #learn(): void {
    const batches = new Map<string, Uint8Array>();
    for (const replica of this.#cluster.replicas()) {
      if (replica.brokerId !== 1) continue;
      const bytes = this.#cluster.stored(replica);
      this.#truth.set(replica.name, bytes);
      for (const { header, position } of splitBatches(bytes))
        batches.set(`${replica.name} ${header.baseOffset}`, bytes.subarray(position, position + header.sizeBytes));
    }
    for (const { brokerId, name, baseOffset, bytes } of this.#served.splice(0)) {
      this.#servedBatches++;
      const right = batches.get(`${name} ${baseOffset}`);
      if (right === undefined || !Buffer.from(bytes).equals(right))
        throw new Error(
          `broker ${brokerId} returned a batch of ${name} at ${baseOffset} that differs from the written one`,
        );
    }
  }

  #isLeft({ brokerId, path, after }: Damage): boolean {
    const now = this.#cluster.brokers.get(brokerId)?.disk.contents(path);
    return now !== undefined && after.equals(now);
  }

  async #write(): Promise<void> {
    await this.#cluster.settle(this.#send());
  }

  /** Sends one batch to each partition. */
  async #send(): Promise<void> {
    this.#producers ??= TOPICS.map(({ compression }) =>
      this.#cluster.client.producer({ value: string(), compression }),
    );
    const sent = this.#producers.flatMap((producer, index) => {
      const { name = '' } = TOPICS[index] ?? {};
      return Array.from({ length: PARTITIONS }, (_, partition) => {
        const value = `${name}/${partition}/${this.#written++} `.repeat(1 + Math.floor(this.#random.between(1, 60)));
        return producer.send(name, { value, partition });
      });
    });
    await Promise.all(sent);
  }

  #anyBroker(): NodeId {
    return this.#pick([...this.#cluster.brokers.keys()]);
  }

  #pick<T>(from: readonly T[]): T {
    const found = from[Math.floor(this.#random.between(0, from.length))];
    if (found === undefined) throw new Error('nothing to pick from');
    return found;
  }
}

function endOf(bytes: Uint8Array): number {
  const last = splitBatches(bytes).at(-1)?.header;
  return last === undefined ? 0 : last.baseOffset + last.lastOffsetDelta + 1;
}

/** A file and its copy share a key: damage to both would be two simultaneous failures of one disk. */
function keyOf({ path, brokerId }: Pick<Damage, 'path' | 'brokerId'>): string {
  return `${brokerId} ${path.replace(/\.copy$/, '')}`;
}
