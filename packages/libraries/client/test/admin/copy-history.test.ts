import { expect, onTestFinished, test, vi } from 'vitest';
import { CopyHistory, type CopyHistoryOptions, type FetchedRange, MoldauError } from '../../src/index.ts';
import { FakeCluster } from '../support/fake-cluster.ts';

const HOUR_MS = 3_600_000;

/** A history in a cluster that does not show its configs, so that tombstones count as kept for 24 hours. */
function reading(options: Partial<CopyHistoryOptions> = {}) {
  const { client } = new FakeCluster(1).client();
  const wallMs = vi.spyOn(client.ports.clock, 'wallMs').mockReturnValue(0);
  const warn = vi.spyOn(client.ports.logger, 'warn');
  const described = vi
    .spyOn(Object.getPrototypeOf(client.admin()), 'describeConfigs')
    .mockRejectedValue(new MoldauError('TOPIC_AUTHORIZATION_FAILED', 'denied'));
  onTestFinished(() => void vi.restoreAllMocks());
  const history = new CopyHistory(client, { topic: 't', partition: 0, ...options });
  let start = Number(options.resume?.offset ?? 0n);
  /** Fetches one record at each offset. */
  const fetch = async (hour: number, offsets: number[], more: Partial<FetchedRange> = {}): Promise<string> => {
    wallMs.mockReturnValue(hour * HOUR_MS);
    const batches = offsets.map((baseOffset) => ({ baseOffset, lastOffsetDelta: 0, recordCount: 1 }));
    const end = (offsets.at(-1) ?? start - 1) + 1;
    const range = { topicId: 'id', start, batches, end, purge: undefined, ...more };
    let verdict = history.admit(range);
    for (; verdict === 'later'; verdict = history.admit(range)) await Promise.resolve();
    start = end;
    return verdict === 'take' ? verdict : verdict.code;
  };
  return { history, fetch, described, warn };
}

const MISSED = 'OFFSET_OUT_OF_RANGE';
const purged = (purgeOffset: number, cleanOffset: number) => ({ end: 100, purge: { purgeOffset, cleanOffset } });
type Step = readonly [hour: number, offsets: number[], more?: Partial<FetchedRange>];

test.each<[string, Step[], string]>([
  [
    'a gap after days',
    [
      [0, [0]],
      [72, [2]],
    ],
    MISSED,
  ],
  [
    'a gap within the retention',
    [
      [0, [0]],
      [23, [2]],
    ],
    'take',
  ],
  [
    'days without a gap',
    [
      [0, [0]],
      [72, [1, 2]],
    ],
    'take',
  ],
  [
    'a gap after days at the end of the log',
    [
      [0, [0]],
      [70, []],
      [71, []],
      [72, [2]],
    ],
    'take',
  ],
  [
    'a gap after an answer that has waited for days',
    [
      [0, [0]],
      [72, []],
      [72, [2]],
    ],
    MISSED,
  ],
  [
    'a gap after days of reading behind the end',
    [
      [0, [0]],
      [20, [1], { end: 9 }],
      [40, [3], { end: 9 }],
    ],
    MISSED,
  ],
  [
    'a batch that lacks a record',
    [
      [0, [0]],
      [72, [], { batches: [{ baseOffset: 1, lastOffsetDelta: 1, recordCount: 1 }] }],
    ],
    MISSED,
  ],
  [
    'a first read that pauses for days',
    [
      [0, [0], { end: 9 }],
      [72, [2]],
    ],
    MISSED,
  ],
  [
    'a first read below the purge offset',
    [
      [0, [3], purged(40, 50)],
      [72, [9], purged(50, 60)],
    ],
    'take',
  ],
  [
    'a first read that compaction overtakes',
    [
      [0, [3], purged(40, 50)],
      [0, [9], purged(51, 60)],
    ],
    MISSED,
  ],
  [
    'a reset to a later log start',
    [
      [0, [0]],
      [0, [5], { start: 5 }],
    ],
    MISSED,
  ],
  [
    'another topic id',
    [
      [0, [0]],
      [0, [1], { topicId: 'other' }],
    ],
    'LOG_TRUNCATED',
  ],
  [
    'the first topic id of an upgraded cluster',
    [
      [0, [0], { topicId: 't' }],
      [0, [1]],
    ],
    'take',
  ],
])('copy history: %s', async (_, steps, last) => {
  const { fetch } = reading();
  for (const step of steps) expect(await fetch(...step)).toBe(step === steps.at(-1) ? last : 'take');
});

test('copy history: a first read that is slower than the retention ends, with one warning', async () => {
  const { fetch, warn } = reading();
  for (const hour of [0, 20, 40, 60]) expect(await fetch(hour, [hour], { end: 100 })).toBe('take');
  expect(warn.mock.calls.map(([event]) => event)).toEqual(['consumer.read_outlasts_tombstones']);
});

test('copy history: a usual read asks for no configs, and a mirror may have another id', async () => {
  const { history, fetch, described } = reading();
  await fetch(0, [3], { end: 9 });
  await fetch(0, [8]);
  history.failedOver();
  expect(await fetch(72, [9], { topicId: 'mirror' })).toBe('take');
  expect(described).not.toHaveBeenCalled();
});

test('copy history: a first read resumes below the purge offset only with its mark', async () => {
  const first = reading();
  await first.fetch(0, [3], purged(40, 50));
  expect([first.history.markAt(4n), first.history.markAt(50n)]).toEqual([{ cleanOffset: 50 }, {}]);
  expect(await reading({ resume: { offset: 4n, cleanOffset: 50 } }).fetch(0, [9], purged(40, 50))).toBe('take');
  expect(await reading({ resume: { offset: 4n } }).fetch(0, [9], purged(40, 50))).toBe(MISSED);
  expect(await reading({ resume: { offset: 40n } }).fetch(0, [45], purged(40, 50))).toBe('take');
});

test('copy history: a mark has the time of its own offset, not that of the prefetched records', async () => {
  const { history, fetch } = reading();
  for (const hour of [0, 1, 2, 3]) await fetch(hour, [hour]);
  expect([history.markAt(1n), history.markAt(4n)]).toEqual([{ currentAtMs: 0 }, { currentAtMs: 2 * HOUR_MS }]);
});
