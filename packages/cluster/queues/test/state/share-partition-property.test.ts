import { present } from '@moldau/base';
import { SHARE_RECORDS, type ShareRecord, ShareState, type StateChanges } from '@moldau/coordinators';
import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DUE_AFTER_CRASH } from '../../src/runs/record-state.ts';
import { SharePartition, type ShareRules } from '../../src/state/share-partition.ts';

const RECORDS = 40;
const KEY = { groupId: 'g', topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partition: 0 };
const RULES: ShareRules = { lockMs: 100, deliveriesMax: 3, locksMax: 15, hasDeadLetters: false };

type Step =
  | { readonly kind: 'acquire'; readonly member: number; readonly count: number; readonly aligned: boolean }
  | {
      readonly kind: 'acknowledge';
      readonly member: number;
      readonly first: number;
      readonly count: number;
      readonly type: 'accept' | 'release' | 'reject' | 'renew';
      readonly delayMs: number;
    }
  | { readonly kind: 'pass'; readonly ms: number }
  | { readonly kind: 'produce'; readonly count: number }
  /** `write`: changes are stored; `store`: and the leader gets the response; `lose`: it gets no response. */
  | { readonly kind: 'write' | 'store' | 'lose' | 'leader fails' | 'coordinator fails' | 'member leaves' };

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('acquire'),
      member: fc.nat(2),
      count: fc.integer({ min: 1, max: 8 }),
      aligned: fc.boolean(),
    }),
  },
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constant('acknowledge'),
      member: fc.nat(2),
      first: fc.nat(RECORDS),
      count: fc.integer({ min: 1, max: 4 }),
      type: fc.constantFrom('accept', 'accept', 'release', 'reject', 'renew'),
      delayMs: fc.constantFrom(0, 0, 50),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('pass'), ms: fc.nat(120) }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('produce'), count: fc.integer({ min: 1, max: 10 }) }) },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constantFrom('write', 'store', 'store', 'lose', 'leader fails', 'coordinator fails', 'member leaves'),
    }),
  },
) as fc.Arbitrary<Step>;

interface ModelRecord {
  owner: number | undefined;
  lockEndMs: number;
  deliveries: number;
  dueMs: number;
  isDone: boolean;
  /** The member was told that it is done: it must never be delivered again. */
  isConfirmed: boolean;
}

/** A naive model with one object per record, beside a leader and a coordinator that fail. */
class Model {
  readonly records: ModelRecord[] = [];
  readonly log: ShareRecord[] = [];
  state = new ShareState({
    snapshotEpoch: 0,
    stateEpoch: 7,
    leaderEpoch: 1,
    sequence: 0,
    startOffset: 0,
    batches: [],
  });
  leaderEpoch = 1;
  sequence = 0;
  nowMs = 1000;
  partition = new SharePartition(RULES, this.state.value);
  /** Confirmed records that survived a change of the leader. */
  survived = 0;
  /** Changes that are stored, and whose response has not arrived. */
  written: StateChanges | undefined;
  readonly waiting: { readonly change: number; readonly offsets: readonly number[] }[] = [];

  constructor() {
    this.append({ kind: 'snapshot', key: KEY, value: this.state.value });
  }

  get now(): { readonly ms: number; readonly wallMs: number } {
    return { ms: this.nowMs, wallMs: this.nowMs };
  }

  append(record: ShareRecord): void {
    const { key, value } = SHARE_RECORDS.encode(record);
    const read = SHARE_RECORDS.decode(key, value);
    if (read === undefined) throw new Error('a record cannot be read');
    // As in a compacted log, only the last record of each kind remains.
    const at = this.log.findIndex(({ kind }) => kind === record.kind);
    if (at >= 0) this.log.splice(at, 1);
    this.log.push(read);
  }

  take(step: Step): void {
    switch (step.kind) {
      case 'produce':
        for (let count = step.count; count > 0 && this.records.length < RECORDS; count--) {
          this.records.push({
            owner: undefined,
            lockEndMs: 0,
            deliveries: 0,
            dueMs: 0,
            isDone: false,
            isConfirmed: false,
          });
        }
        return;
      case 'pass':
        this.nowMs += step.ms;
        this.partition.tick(this.now);
        for (const record of this.records)
          if (record.owner !== undefined && record.lockEndMs <= this.nowMs) crash(record);
        return;
      case 'acquire':
        this.#acquire(step);
        return;
      case 'acknowledge':
        this.#acknowledge(step);
        return;
      case 'member leaves':
        this.partition.releaseAll('m0');
        for (const record of this.records) if (record.owner === 0) crash(record);
        return;
      case 'write':
        this.#write();
        return;
      case 'store':
        this.#write();
        this.#answer();
        return;
      case 'lose':
        this.written = undefined;
        return;
      case 'leader fails':
        this.#leaderFails();
        return;
      case 'coordinator fails':
        this.#replay();
        return;
    }
  }

  #acquire({ member, count, aligned }: Extract<Step, { readonly kind: 'acquire' }>): void {
    const isLastAttempt = count % 2 === 0 && this.partition.nextLastAttempt(this.now) !== undefined;
    const from = isLastAttempt ? this.partition.nextLastAttempt(this.now) : this.partition.next(this.now);
    const expected = this.records.findIndex(({ owner, isDone, dueMs, deliveries }) => {
      const isWanted = (deliveries + 1 === RULES.deliveriesMax && dueMs === DUE_AFTER_CRASH) === isLastAttempt;
      return owner === undefined && !isDone && dueMs <= this.nowMs && isWanted;
    });
    const locks = this.records.filter(({ owner }) => owner !== undefined).length;
    expect(this.partition.locks).toBe(locks);
    if (locks >= RULES.locksMax) {
      expect(from).toBeUndefined();
      return;
    }
    if (from === undefined || from >= this.records.length) {
      expect(expected).toBe(-1);
      return;
    }
    // Batches of four records.
    const end = Math.min(this.records.length, (Math.floor(from / 4) + 3) * 4);
    this.partition.read(from - (from % 4), [{ end, due: 0 }]);
    const batchEnds = Array.from({ length: 3 }, (_, index) => Math.min(end, (Math.floor(from / 4) + index + 1) * 4));
    const wanted = { first: from, end, recordsMax: count, isLastAttempt, ...(aligned && { batchEnds }) };
    const acquired = this.partition.acquire(`m${member}`, wanted, this.now);
    let total = 0;
    for (const { first, end: until, deliveryCount } of acquired) {
      for (let offset = first; offset < until; offset++) {
        const record = this.records[offset];
        if (record === undefined) throw new Error(`offset ${offset} does not exist`);
        expect(record).toMatchObject({ owner: undefined, isDone: false, isConfirmed: false });
        expect(record.dueMs).toBeLessThanOrEqual(this.nowMs);
        expect(deliveryCount).toBe(record.deliveries + 1);
        Object.assign(record, { owner: member, lockEndMs: this.nowMs + RULES.lockMs, deliveries: deliveryCount });
        expect(deliveryCount === RULES.deliveriesMax && record.dueMs === DUE_AFTER_CRASH).toBe(isLastAttempt);
        total++;
      }
    }
    const isThere = expected >= from && expected < end;
    if (isThere) expect(total).toBeGreaterThan(0);
    if (!aligned) expect(total).toBeLessThanOrEqual(count);
    if (isLastAttempt) expect(total).toBe(1);
    // Nothing is skipped.
    if (isThere) expect(acquired[0]?.first).toBe(expected);
  }

  #acknowledge(step: Extract<Step, { readonly kind: 'acknowledge' }>): void {
    const { member, count, type, delayMs } = step;
    // Mostly records that the member has. The ones after them may be acquired by others, or not exist.
    const owned = this.records.flatMap(({ owner }, offset) => (owner === member ? [offset] : []));
    const first = owned[step.first % Math.max(1, owned.length)] ?? step.first;
    const offsets = Array.from({ length: count }, (_, index) => first + index);
    const isOwner = offsets.every((offset) => this.records[offset]?.owner === member);
    const dueMs = delayMs === 0 ? 0 : this.nowMs + delayMs;
    const result = this.partition.acknowledge(`m${member}`, [{ first, end: first + count, type, dueMs }], this.now);
    expect(result.error).toBe(isOwner ? undefined : 'INVALID_RECORD_STATE');
    if (result.error !== undefined) return;
    for (const offset of offsets) {
      const record = this.records[offset];
      if (record === undefined) continue;
      if (type === 'renew') record.lockEndMs = this.nowMs + RULES.lockMs;
      else if (type === 'release') release(record, dueMs);
      else Object.assign(record, { owner: undefined, isDone: true });
    }
    if (type === 'accept' || type === 'reject') this.waiting.push({ change: result.change, offsets });
  }

  #write(): void {
    if (this.written !== undefined) return;
    const changes = this.partition.changes();
    if (changes === undefined) {
      expect(this.waiting).toHaveLength(0);
      return;
    }
    const writer = { stateEpoch: 7, leaderEpoch: this.leaderEpoch, sequence: ++this.sequence };
    expect(this.state.fault(writer)).toBeUndefined();
    const change = this.state.change(writer, changes);
    this.append({ ...change, key: KEY });
    this.state.apply(change);
    expect(this.state.fault(writer)).toBe('FENCED_LEADER_EPOCH');
    this.written = changes;
  }

  #answer(): void {
    if (this.written === undefined) return;
    this.partition.stored(this.written);
    this.written = undefined;
    while (this.waiting[0] !== undefined && this.partition.isStored(this.waiting[0].change)) {
      for (const offset of this.waiting.shift()?.offsets ?? []) {
        Object.assign(this.records[offset] ?? {}, { isConfirmed: true });
      }
    }
  }

  /** The next leader knows only what is stored. The model takes over which records that are. */
  #leaderFails(): void {
    this.waiting.length = 0;
    this.written = undefined;
    this.leaderEpoch++;
    this.sequence = 0;
    const { startOffset, batches } = this.state.value;
    for (const [offset, record] of this.records.entries()) {
      const batch = batches.find(({ first, end }) => first <= offset && offset < end);
      const isDone = offset < startOffset || batch?.state === 'acknowledged' || batch?.state === 'archived';
      if (record.isConfirmed) expect(isDone).toBe(true);
      if (record.isConfirmed) this.survived++;
      if (isDone) expect(record.isDone).toBe(true);
      const { deliveryCount = 0, dueMs = 0 } = batch ?? {};
      // The delivery that the failover has interrupted does not count.
      if (record.owner !== undefined) expect(deliveryCount).toBeLessThan(record.deliveries);
      Object.assign(record, { owner: undefined, isDone, deliveries: deliveryCount, dueMs });
    }
    this.partition = new SharePartition(RULES, this.state.value);
  }

  #replay(): void {
    const before = this.state.value;
    let state: ShareState | undefined;
    for (const { kind, value } of this.log) {
      if (value === null) throw new Error('nothing is deleted here');
      if (kind === 'snapshot') state = new ShareState(value);
      else state?.apply({ kind, value });
    }
    expect(state?.value).toEqual(before);
    if (state !== undefined) this.state = state;
  }
}

/** A last attempt counts only if it was alone. */
function crash(record: ModelRecord): void {
  if (record.deliveries === RULES.deliveriesMax && record.dueMs !== DUE_AFTER_CRASH) record.deliveries--;
  release(record, DUE_AFTER_CRASH);
}

function release(record: ModelRecord, dueMs: number): void {
  Object.assign(record, { owner: undefined, dueMs, isDone: record.deliveries >= RULES.deliveriesMax });
}

test('share partition: it agrees with a model of single records, through failovers', async () => {
  let survived = 0;
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 120, size: 'max' }), (steps) => {
      const model = new Model();
      for (const each of steps) model.take(each);
      survived += model.survived;
    }),
    { numRuns: 300, seed: propertySeed(932) },
  );
  // Otherwise the steps would not test what they are for.
  expect(survived).toBeGreaterThan(300);
});

test('share partition: an acknowledgement during a write is stored by the next one', () => {
  const partition = new SharePartition(RULES, { startOffset: 0, batches: [] });
  const now = { ms: 0, wallMs: 0 };
  partition.read(0, [{ end: 4, due: 0 }]);
  partition.acquire('m', { first: 0, end: 4, recordsMax: 4 }, now);
  partition.acknowledge('m', [{ first: 1, end: 2, type: 'accept' }], now);
  const written = partition.changes();
  partition.acknowledge('m', [{ first: 2, end: 3, type: 'accept' }], now);
  if (written !== undefined) partition.stored(written);
  expect(partition.changes()?.batches).toContainEqual(expect.objectContaining({ end: 3, state: 'acknowledged' }));
});

test('share partition: deleted records are not delivered again, and stay while they may need a dead letter', () => {
  const partition = new SharePartition({ ...RULES, hasDeadLetters: true }, { startOffset: 0, batches: [] });
  const now = { ms: 0, wallMs: 0 };
  partition.read(0, [{ end: 4, due: 0 }]);
  partition.acquire('m', { first: 0, end: 3, recordsMax: 3 }, now);
  partition.logStartsAt(6);
  expect(partition.acknowledge('other', [{ first: 0, end: 6, type: 'reject' }], now).error).toBeUndefined();
  partition.acknowledge('m', [{ first: 0, end: 1, type: 'reject' }], now);
  partition.acknowledge('m', [{ first: 1, end: 2, type: 'release' }], now);
  partition.releaseAll('m');
  expect([partition.locks, partition.next(now)]).toEqual([0, 6]);
  expect(partition.deadLetters(10)).toEqual([{ offset: 0, deliveryCount: 1 }]);
  partition.archived([0]);
  expect(partition.startOffset).toBe(6);
});

test('share partition: the work grows with the runs, not with the records', () => {
  const partition = new SharePartition({ ...RULES, locksMax: 10 ** 12 }, { startOffset: 0, batches: [] });
  const now = { ms: 0, wallMs: 0 };
  const end = 10 ** 12;
  partition.read(0, [{ end, due: 0 }]);
  partition.acquire('m', { first: 0, end, recordsMax: end }, now);
  partition.acknowledge('m', [{ first: 10, end, type: 'accept' }], now);
  expect(partition.runs).toBe(2);
  expect(partition.changes()?.batches).toEqual([
    { first: 10, end, state: 'acknowledged', deliveryCount: 1, dueMs: 0, passedMs: 0 },
  ]);
});

test('share partition: records that are done behind a waiting one join its run, also in the stored state', () => {
  const { partition, state, now } = new Model();
  partition.read(0, [{ end: 1, due: now.wallMs + 1 }]);
  for (let first = 1; first < 100; first += 2) {
    // A record and the marker of its transaction.
    partition.read(first, [
      { end: first + 1, due: 0 },
      { end: first + 2, due: 'absent' },
    ]);
    partition.acquire('m', { first, end: first + 2, recordsMax: 1 }, now);
    partition.acknowledge('m', [{ first, end: first + 1, type: first % 3 === 0 ? 'reject' : 'accept' }], now);
    const changes = present(partition.changes(), 'the changes');
    state.apply(state.change({ stateEpoch: 7, leaderEpoch: 1, sequence: first }, changes));
    partition.stored(changes);
  }
  expect(partition.runs).toBe(2);
  expect(state.value.batches).toMatchObject([{ first: 0, end: 100, state: 'delayed', waitingCount: 1 }]);
});
