import { expect, test } from 'vitest';
import { type CompactibleLog, compactionPlan, compareUrgency, segmentGroups } from '../../src/compaction/plan.ts';
import { segmentAt } from '../../src/segment/segment.ts';

const CONFIG = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: 1_000, tombstoneMs: 0 };
const NOW = { nowMs: 5_000, wallMs: 5_000 };

/** Four closed segments of ten offsets and 100 bytes, written at 4,100, 4,200 and so on, and the last one. */
function logOf(changes: Partial<CompactibleLog> = {}): CompactibleLog {
  const segments = [0, 1, 2, 3, 4].map((index) => {
    const createdMs = 4_100 + index * 100;
    const facts = {
      generation: 0,
      sizeBytes: 100,
      createdMs,
      newestMs: createdMs + 50,
      maxTimestamp: createdMs,
      abortedCount: 0,
    };
    return segmentAt('/log', { baseOffset: index * 10, ...facts });
  });
  return {
    segments,
    startOffset: 0,
    stableEnd: 45,
    compactedEnd: 0,
    writtenEnd: 45,
    compactedMs: undefined,
    tombstonesDueMs: Infinity,
    ...changes,
  };
}

test.each<[string, Partial<CompactibleLog>, Partial<typeof CONFIG>, object]>([
  ['covers all closed segments', {}, {}, { dirtyStart: 0, end: 40, dirtyRatio: 1, isDue: true }],
  ['ends before a segment that is not replicated', { stableEnd: 29 }, {}, { end: 20, isDue: true }],
  ['includes a segment that ends at the high watermark', { stableEnd: 30 }, {}, { end: 30 }],
  [
    'starts where the last one ended',
    { compactedEnd: 20 },
    {},
    { dirtyStart: 20, end: 40, dirtyRatio: 0.5, isDue: false },
  ],
  ['starts within a segment', { compactedEnd: 15 }, {}, { dirtyStart: 15, dirtyRatio: 0.75, isDue: true }],
  ['starts at the log start offset', { startOffset: 22, compactedEnd: 10 }, {}, { dirtyStart: 22, dirtyRatio: 0.5 }],
  ['needs more than the minimum share', { compactedEnd: 20 }, { dirtyRatioMin: 0.49 }, { isDue: true }],
  ['is not due without new segments', { compactedEnd: 40 }, { dirtyRatioMin: 0 }, { dirtyRatio: 0, isDue: false }],
  ['ends before a young segment', {}, { lagMsMin: 700 }, { end: 20 }],
  ['is due for an old segment', { compactedEnd: 20 }, { lagMsMax: 600 }, { isOverdue: true, isDue: true }],
  ['takes the last segment when it is overdue', { compactedEnd: 40 }, { lagMsMax: 500 }, { end: 45, isDue: true }],
  ['leaves the last segment until then', { compactedEnd: 40 }, { lagMsMax: 501 }, { end: 40, isDue: false }],
  ['leaves it during a write', { compactedEnd: 40, writtenEnd: undefined }, { lagMsMax: 1 }, { isDue: false }],
  ['leaves it until it is replicated', { compactedEnd: 40, stableEnd: 44 }, { lagMsMax: 1 }, { isDue: false }],
  ['leaves it while it has a young record', { compactedEnd: 40 }, { lagMsMin: 451, lagMsMax: 1 }, { isDue: false }],
  ['rests after a compaction', { compactedEnd: 30, compactedMs: NOW.nowMs - 9 }, { lagMsMax: 320 }, { isDue: false }],
  ['is overdue after the rest', { compactedEnd: 30, compactedMs: NOW.nowMs - 10 }, { lagMsMax: 320 }, { isDue: true }],
  ['takes it only once', { compactedEnd: 45 }, { lagMsMax: 1 }, { isDue: false }],
  [
    'ignores the age of compacted segments',
    { compactedEnd: 20 },
    { lagMsMax: 750 },
    { isOverdue: false, isDue: false },
  ],
])('compaction plan: %s', (_, log, config, expected) => {
  expect(compactionPlan(logOf(log), { ...CONFIG, ...config }, NOW)).toMatchObject(expected);
});

test('compaction plan: overdue logs come first, then the dirtiest', () => {
  const plans = [
    compactionPlan(logOf({ compactedEnd: 10 }), CONFIG, NOW),
    compactionPlan(logOf(), CONFIG, NOW),
    compactionPlan(logOf({ compactedEnd: 30 }), { ...CONFIG, lagMsMax: 1 }, NOW),
  ];
  expect(plans.sort(compareUrgency).map(({ dirtyStart }) => dirtyStart)).toEqual([30, 0, 10]);
});

test('segment groups: join neighbours up to the size of a segment', () => {
  const { segments } = logOf();
  const groups = (end: number, bytesMax: number): number[] =>
    segmentGroups(segments, end, bytesMax).map((each) => each.length);
  expect([groups(40, 250), groups(40, 1_000), groups(40, 50), groups(11, 250), groups(10, 250)]).toEqual([
    [2, 2],
    [4],
    [1, 1, 1, 1],
    [2],
    [1],
  ]);
});

test.each<[string, Partial<CompactibleLog>, boolean]>([
  ['whole segments', { compactedEnd: 40 }, true],
  ['a part of the segment that takes appends', { compactedEnd: 42 }, false],
])('plan: tombstones that are due in %s', (_, log, isDue) => {
  expect(compactionPlan(logOf({ ...log, tombstonesDueMs: 0 }), CONFIG, NOW)).toMatchObject({ isDue });
});
