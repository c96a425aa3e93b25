import { present } from '@moldau/base';
import { decodeShareRecord, SHARE_RECORDS, ShareState } from '@moldau/coordinators';
import { areFatesValid, fateAt, fatesBelow } from '@moldau/metadata';
import { SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { FATE_RANGES_MAX, JobFates } from '../../src/state/job-fates.ts';

const KEY = { groupId: 'g', topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partition: 0 };
const EMPTY = { snapshotEpoch: 0, stateEpoch: 0, leaderEpoch: 0, sequence: 1, startOffset: 0, batches: [] };

describe('fates of jobs', () => {
  test('are true for their window and never false, through repeated writes and new leaders', () => {
    const random = new SimRandom('fates');
    const draw = (end: number): number => Math.floor(random.between(0, end));
    const coordinator = new ShareState(EMPTY);
    const open = Array.from({ length: 1500 }, (_, offset) => offset);
    const ended: { offset: number; fate: string; wallMs: number }[] = [];
    let leader = new JobFates(undefined);
    for (let wallMs = 1; open.length > 20; wallMs++) {
      const startOffset = open[0] ?? 0;
      leader.keep({ startOffset, endOffset: startOffset }, { windowMs: 400, wallMs });
      const [offset = 0] = open.splice(draw(20), 1);
      const fate = (['failed', 'cancelled'] as const)[draw(3)];
      if (fate !== undefined) leader.add(fate, { first: offset, end: offset + 1, change: wallMs });
      ended.push({ offset, fate: fate ?? 'done', wallMs });
      if (draw(3) > 0) continue;
      const fates = leader.changes();
      for (let writes = draw(2); writes < 2; writes++)
        coordinator.apply(coordinator.change(EMPTY, { ...EMPTY, fates }));
      leader.stored(fates, wallMs);
      expect(leader.confirmed).toEqual(coordinator.value.fates);
      if (draw(10) === 0) leader = new JobFates(coordinator.value.fates);
      const untold = ended.filter((job) => leader.of(job.offset) !== job.fate);
      expect(untold.filter((job) => leader.of(job.offset) !== 'finished' || wallMs - job.wallMs < 400)).toEqual([]);
    }
    expect(leader.confirmed?.failed[0]).toBeGreaterThan(500);
    expect(areFatesValid(present(leader.confirmed, 'fates'))).toBe(true);
  });

  test('go on after a window has begun in the future', () => {
    const fates = new JobFates(undefined);
    for (const [startOffset, wallMs] of [1e9, 0, 1000, 2000].entries())
      fates.keep({ startOffset, endOffset: startOffset }, { windowMs: 1000, wallMs });
    expect(fates.changes()).toMatchObject({ windowStart: 2, notedMs: 2000 });
  });

  test('are bounded: the earliest become unknown', () => {
    const fates = new JobFates(undefined);
    fates.keep({ startOffset: 0, endOffset: 0 }, { windowMs: 1000, wallMs: 0 });
    for (let first = 0; first <= 2 * FATE_RANGES_MAX; first += 2)
      fates.add('cancelled', { first, end: first + 1, change: 1 });
    for (const change of [1, 2]) fates.stored(fates.changes(), change);
    expect(fates.confirmed?.cancelled.length).toBe(2 * 40_000);
    expect(fates.keepsCancellations).toBe(false);
    expect([0, 1, 50_000, 50_001].map((offset) => fates.of(offset))).toEqual([
      'finished',
      'finished',
      'cancelled',
      'done',
    ]);
  });

  test('keep cancellations through a flood of failures, because their ids must stay free', () => {
    const coordinator = new ShareState(EMPTY);
    const fates = new JobFates(undefined);
    fates.keep({ startOffset: 0, endOffset: 0 }, { windowMs: 1000, wallMs: 0 });
    for (let first = 0; first <= 2 * FATE_RANGES_MAX; first += 2)
      fates.add(first === 2 ? 'cancelled' : 'failed', { first, end: first + 1, change: 1 });
    for (const change of [1, 2, 3]) {
      coordinator.apply(coordinator.change(EMPTY, { ...EMPTY, fates: fates.changes() }));
      fates.stored(fates.changes(), change);
    }
    expect([0, 2, 3].map((offset) => fateAt(coordinator.value.fates, offset))).toEqual([
      'finished',
      'cancelled',
      'finished',
    ]);
    expect(fates.keepsCancellations).toBe(true);
  });

  const fates = {
    knownFrom: 2,
    windowStart: 1,
    notedStart: 3,
    notedMs: 9,
    failed: [4, 5],
    cancelled: [6, 9],
    expired: [],
  };

  test('do not pass to the jobs that take the offsets of lost ones', () => {
    expect([4, 6, 7].map((offset) => fateAt(fatesBelow(fates, 7), offset))).toEqual(['failed', 'cancelled', 'done']);
  });

  test('tell of expired jobs, which a stored state also counts', () => {
    const state = { ...EMPTY, fates: { ...fates, expired: [10, 12] }, totals: { givenUp: 0, deleted: 0, expired: 2 } };
    const { key, value } = SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value: state });
    const read = decodeShareRecord(key, value)?.value;
    expect(read?.totals).toEqual(state.totals);
    expect([10, 11].map((offset) => fateAt(fatesBelow(read?.fates, 11), offset))).toEqual(['expired', 'done']);
  });

  test('keep the bytes of level 18', () => {
    const { key, value } = SHARE_RECORDS.encode({ kind: 'snapshot', key: KEY, value: { ...EMPTY, fates } });
    expect(Array.from(value ?? [], (byte) => byte.toString(16).padStart(2, '0')).join('')).toMatchInlineSnapshot(
      `"0000000000000000000000000000000000000000010200080000000000000001051008021001180320092a02040532020609"`,
    );
    expect(decodeShareRecord(key, value)?.value?.fates).toEqual(fates);
  });
});
