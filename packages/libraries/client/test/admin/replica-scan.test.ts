import { ByteWriter, base64Encode, crc32c, utf8Encode } from '@moldau/base';
import { RecordSummary, ReplicaSummary } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { type OffsetRange, type ReadPages, ReplicaScan } from '../../src/admin/replicas/replica-scan.ts';

const SEEDS = Array.from({ length: 150 }, (_, seed) => seed);
const hashOf = (key: number): string => base64Encode(new ByteWriter(4).uint32(key).finish());

/** Three replicas that get records, and compact, thin or expire them, between any two responses. */
class Model {
  readonly replicas = [0, 1, 2].map(() => ({ start: 0, stableMax: Infinity, records: [] as RecordSummary[] }));
  readonly finished = new Set<number>();
  readonly #random: SimRandom;
  readonly #policy: string;
  end = 0;
  recordPages = 0;

  constructor(seed: number, policy: string) {
    this.#random = new SimRandom(seed);
    this.#policy = policy;
  }

  /** @param lacking the index of a replica that does not get the record */
  append(key: number, { isTombstone = false, lacking = -1 } = {}): void {
    const record = RecordSummary.create({ offset: this.end++, keyHash: hashOf(key), checksum: key, isTombstone });
    for (const [index, { records }] of this.replicas.entries()) if (index !== lacking) records.push(record);
  }

  live(steps: number): void {
    for (let step = 0; step < steps; step++) {
      if (this.#below(3) === 0) this.append(this.#below(12), { isTombstone: this.#below(3) === 0 });
      if (this.#policy === 'queue') this.finished.add(this.#below(this.end + 1));
      const replica = this.replicas[this.#below(12)];
      if (replica === undefined) continue;
      if (this.#policy.includes('delete')) replica.start = Math.min(this.end, replica.start + this.#below(3));
      const covered = this.#policy.includes('compact')
        ? replica.records.slice(0, this.#below(replica.records.length + 1))
        : [];
      const superseding = covered.filter((each) => each.isTombstone || !this.#policy.includes('history'));
      const last = new Map(superseding.map((each) => [each.keyHash, each.offset]));
      const removed = new Set(
        covered.filter(
          (each) => each.offset < (last.get(each.keyHash) ?? -1) || (each.isTombstone && this.#below(2) === 0),
        ),
      );
      replica.records = replica.records.filter(
        (each) => !removed.has(each) && !this.finished.has(each.offset) && each.offset >= replica.start,
      );
    }
  }

  readonly readPages: ReadPages = async (range, detail) => {
    if (detail === 'records') this.recordPages++;
    return this.replicas.map((replica) => {
      this.live(1);
      return { ...this.#page(replica, range), ...(detail === 'batches' && { records: [] }) };
    });
  };

  #page(replica: Model['replicas'][number], { fromOffset, endOffset }: OffsetRange): ReplicaSummary {
    const all = replica.records.filter(({ offset }) => offset >= fromOffset && offset < endOffset);
    const records = all.slice(0, 7).map((each) => ({ ...each, isFinished: this.finished.has(each.offset) }));
    const nextOffset = all[records.length]?.offset ?? endOffset;
    return ReplicaSummary.create({
      logStart: replica.start,
      highWatermark: this.end,
      lastStableOffset: Math.min(this.end, replica.stableMax),
      compactableEnd: this.#policy.includes('compact') ? this.end : 0,
      keepsHistory: this.#policy.includes('history'),
      nextOffset,
      batchesChecksum: crc32c(utf8Encode(records.map(({ offset }) => offset).join())),
      hasGaps: records.length < nextOffset - fromOffset,
      records,
    });
  }

  #below(end: number): number {
    return this.#random.uint32() % end;
  }
}

test.for(['compact', 'compact,delete', 'compacted history', 'delete', 'queue'])(
  'replica scan: healthy replicas agree while they change (%s)',
  async (policy) => {
    for (const seed of SEEDS) {
      const model = new Model(seed, policy);
      model.live(150);
      expect((await new ReplicaScan(model.readPages, 4).run())?.differences.count, `seed ${seed}`).toBe(0);
    }
  },
);

test('replica scan: each missed tombstone counts once, also when the keys need several passes', async () => {
  for (const seed of SEEDS.slice(0, 30)) {
    const model = new Model(seed, 'compact');
    for (let key = 100; key < 112; key++) {
      model.append(key);
      model.live(10);
      model.append(key, { isTombstone: true, lacking: 1 });
    }
    const { differences } = (await new ReplicaScan(model.readPages, 4).run()) ?? {};
    expect(differences, `seed ${seed}`).toMatchObject({ count: 12, groupOf: [0, 1, 0], examples: { length: 10 } });
  }
});

test('replica scan: in a history, a missing earlier value and a missed tombstone count, unless the key is erased later', async () => {
  for (const seed of SEEDS.slice(0, 30)) {
    const model = new Model(seed, 'compacted history');
    for (const key of [100, 101, 102, 103]) {
      model.append(key);
      model.append(key, { isTombstone: key % 2 === 0, lacking: 1 });
      model.live(10);
      model.append(key, { isTombstone: key >= 102 });
    }
    const { differences } = (await new ReplicaScan(model.readPages, 4).run()) ?? {};
    expect(differences, `seed ${seed}`).toMatchObject({ count: 2, groupOf: [0, 1, 0] });
  }
});

test('replica scan: equal logs are compared by their batches, and missing records split the groups', async () => {
  const model = new Model(1, 'keep');
  model.live(300);
  await new ReplicaScan(model.readPages).run();
  expect(model.recordPages).toBe(0);
  for (const lacking of [0, 2]) model.append(1, { lacking });
  expect((await new ReplicaScan(model.readPages).run())?.differences).toMatchObject({ count: 2, groupOf: [0, 1, 2] });
});

test('replica scan: a transaction that only one replica has not ended is a difference', async () => {
  const model = new Model(1, 'compact');
  model.live(100);
  for (const replica of model.replicas.slice(2)) replica.stableMax = 3;
  expect((await new ReplicaScan(model.readPages).run())?.differences.examples).toMatchObject([
    { kind: 'open-transaction', row: [undefined, undefined, { offset: 3 }] },
  ]);
});
