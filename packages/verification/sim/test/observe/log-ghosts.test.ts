import type { PartitionFrame } from '@moldau/log';
import { EMPTY_IMAGE } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { Ghost } from '../../src/ghost/ghost.ts';
import { PartitionGhost } from '../../src/ghost/partition-ghost.ts';
import type { GhostRecord } from '../../src/ghost/replica-log.ts';
import type { BrokerView } from '../../src/observation.ts';
import { logGhosts, type SeenDirectory, type SeenLog } from '../../src/world/observe/log-ghosts.ts';
import { batch, broker, KEY, replica } from '../checkers/states.ts';

const DATA = '/broker/log-1';
const DIRECTORY = `${DATA}/T-0-i1`;
const FIRST = `${DIRECTORY}/${'0'.repeat(20)}.log`;
const SECOND = `${DIRECTORY}/${'0'.repeat(19)}1.log`;

interface Made {
  readonly brokers?: readonly BrokerView[];
  readonly applied?: { readonly brokerEpoch: number; readonly offset: number };
  readonly hasRetention?: boolean;
}

function made({ brokers = [], applied, hasRetention = false }: Made = {}) {
  const ghost = new Ghost();
  const partition = new PartitionGhost({ flushed: true, hasRetention });
  ghost.partitions.set(KEY, partition);
  const files = new Map<string, Uint8Array>();
  const rottenPaths = new Set<string>();
  const coverage = { truncations: 0, logResets: 0, compactions: 0, diskMoves: 0 };
  const node = applied && {
    inspect: () => ({ brokerEpoch: applied.brokerEpoch, image: { ...EMPTY_IMAGE, offset: applied.offset } }),
  };
  const host = { disk: { contents: (path: string) => files.get(path) }, rottenPaths, node };
  const watch = { observation: { brokers } };
  const observer = logGhosts({ ghost, coverage, watch, brokers: new Map([[1, host]]) }, 1);
  const change = (frame: PartitionFrame): void => observer.changed(seen(), frame);
  return { ghost, partition, files, rottenPaths, coverage, observer, change, log: ghost.copies(1, KEY).at(DIRECTORY) };
}

function data(logs: readonly SeenLog[], path = DATA): SeenDirectory {
  return { path, directoryId: `id of ${path}`, verdict: 'crashed-intact', logs: () => logs };
}

function seen(
  facts: readonly { baseOffset: number; sizeBytes: number; generation?: number }[] = [],
  endOffset = 0,
): SeenLog {
  const segments = facts.map((each) => ({ generation: 0, ...each }));
  const name = { topicId: 'T', partition: 0, incarnation: 'i1' };
  return {
    name,
    directory: DIRECTORY,
    startOffset: 0,
    endOffset,
    segmentFacts: () => segments,
    unwrittenChunks: [],
  } as unknown as SeenLog;
}

const append = (offset: number, value: string): PartitionFrame =>
  ({ kind: 'append', log: 1, batches: batch(offset, 1, value) }) as unknown as PartitionFrame;
const frame = (of: object): PartitionFrame => ({ log: 1, ...of }) as unknown as PartitionFrame;

test('log ghost: follows appends, truncations and resets', () => {
  const { ghost, coverage, change, log } = made();
  change(append(0, 'a'));
  change(append(1, 'b'));
  expect(log.at(1)).toEqual({ offset: 1, epoch: 1, batchMs: 0, value: 'b' });
  change(frame({ kind: 'truncate', endOffset: 1, durableEnd: 0 }));
  expect([log.endOffset, log.at(1), coverage.truncations]).toEqual([1, undefined, 1]);
  change(frame({ kind: 'reset', offset: 7, epochs: [] }));
  expect([log.startOffset, log.endOffset, coverage.logResets]).toEqual([7, 7, 1]);
  expect([...ghost.touched]).toEqual([KEY]);
  expect(ghost.isAlarmed).toBe(false);
});

test.each([
  { what: 'covers a new record that is not replicated', epoch: 3, committedEnd: 0, reports: 1 },
  { what: 'covers a new record that is replicated', epoch: 3, committedEnd: 1, reports: 0 },
  { what: 'covers a record that the election has lost', epoch: 2, committedEnd: 0, reports: 0 },
])('log ghost: after an unclean election, a recovered high watermark $what', ({ epoch, committedEnd, reports }) => {
  const { ghost, partition, files, observer } = made();
  partition.uncleanEpoch = 3;
  partition.committedEnd = committedEnd;
  const bytes = batch(0, epoch, 'a');
  files.set(FIRST, bytes);
  observer.opened(data([{ ...seen([{ baseOffset: 0, sizeBytes: bytes.length }], 1), highWatermark: 1 }]));
  expect(ghost.unfoundedHighWatermarks).toHaveLength(reports);
});

test('log ghost: reports a truncation below the high watermark, but not one to it', () => {
  const { ghost, change } = made({ brokers: [broker(1, [replica(1, { highWatermark: 2 })])] });
  for (const [offset, value] of ['a', 'b', 'c'].entries()) change(append(offset, value));
  change(frame({ kind: 'truncate', endOffset: 2, durableEnd: 0 }));
  expect(ghost.truncationsBelowHighWatermark).toEqual([]);
  change(frame({ kind: 'truncate', endOffset: 1, durableEnd: 0 }));
  expect(ghost.truncationsBelowHighWatermark).toEqual([`broker 1 truncates ${KEY} to 1, below its high watermark 2`]);
  expect(ghost.isAlarmed).toBe(true);
});

test('log ghost: reports a deletion based on metadata older than the registration', () => {
  const founded = made({ applied: { brokerEpoch: 5, offset: 5 } });
  founded.change(frame({ kind: 'delete' }));
  expect(founded.ghost.unfoundedDeletions).toEqual([]);
  const unfounded = made({ applied: { brokerEpoch: 5, offset: 4 } });
  unfounded.change(frame({ kind: 'delete' }));
  expect(unfounded.ghost.unfoundedDeletions).toEqual([`broker 1 deletes ${KEY} with metadata up to 4`]);
  const unregistered = made();
  unregistered.change(frame({ kind: 'delete' }));
  expect(unregistered.ghost.unfoundedDeletions).toHaveLength(1);
});

test('log ghost: configured retention moves the legal start, but not above the high watermark', () => {
  const start = frame({ kind: 'start', startOffset: 2 });
  const kept = made();
  kept.partition.committedEnd = 9;
  kept.change(start);
  expect(kept.partition.legalStart).toBe(0);
  const { partition, change } = made({ hasRetention: true });
  partition.committedEnd = 1;
  change(start);
  expect(partition.legalStart).toBe(1);
  partition.committedEnd = 9;
  expect(partition.legalStart).toBe(2);
  change(frame({ kind: 'reset', offset: 5, epochs: [] }));
  expect(partition.legalStart).toBe(2);
});

test('log ghost: after a start it reads the disk, except files with a flipped bit', () => {
  const { files, rottenPaths, observer, change, log } = made();
  change(append(0, 'a'));
  change(append(1, 'b'));
  const [first, second] = [batch(0, 1, 'other'), batch(1, 1, 'another')];
  files.set(FIRST, first);
  files.set(SECOND, second);
  const facts = [
    { baseOffset: 0, sizeBytes: first.length },
    { baseOffset: 1, sizeBytes: second.length },
  ];
  rottenPaths.add(FIRST);
  observer.opened(data([seen(facts, 2)]));
  expect([log.at(0)?.value, log.at(1)?.value, log.endOffset]).toEqual(['a', 'another', 2]);
});

test('log ghost: records that a crash restored after a reset are read from the intact part of a damaged file', () => {
  const { files, rottenPaths, observer, change, log } = made();
  change(append(0, 'a'));
  change(append(1, 'b'));
  const [sound, rotten] = [batch(0, 1, 'a'), batch(1, 1, 'b')];
  rotten[rotten.length - 1] = (rotten.at(-1) ?? 0) ^ 1;
  files.set(FIRST, Uint8Array.from([...sound, ...rotten]));
  rottenPaths.add(FIRST);
  change(frame({ kind: 'reset', offset: 2, epochs: [] }));
  observer.opened(data([seen([{ baseOffset: 0, sizeBytes: sound.length }], 1)]));
  expect([log.at(0)?.value, log.recordCount, log.endOffset]).toEqual(['a', 1, 1]);
  observer.opened(data([seen([{ baseOffset: 0, sizeBytes: sound.length + rotten.length }], 2)]));
  expect([log.at(0)?.value, log.at(1), log.endOffset]).toEqual(['a', undefined, 2]);
});

test('log ghost: a compaction removes records of closed segments', () => {
  const { ghost, files, observer, change, log } = made();
  for (const [offset, value] of ['a', 'b', 'c'].entries()) change(append(offset, value));
  files.set(`${DIRECTORY}/${'0'.repeat(20)}.7.log`, batch(1, 1, 'b'));
  const facts = [
    { baseOffset: 0, generation: 7, sizeBytes: 1 },
    { baseOffset: 2, generation: 0, sizeBytes: 0 },
  ];
  const { rewrites } = log;
  observer.compacted(seen(facts, 3));
  expect([0, 1, 2].map((offset) => log.at(offset)?.value)).toEqual([undefined, 'b', 'c']);
  expect([log.rewrites, ghost.touched.has(KEY)]).toEqual([rewrites + 1, true]);
});

test('partition ghost: compaction may remove replaced values, and tombstones after their time', () => {
  const ghost = new PartitionGhost({ flushed: true, hasRetention: false, compaction: { tombstoneMs: 1000 } });
  const record = (key: string, value: string): GhostRecord => ({ epoch: 1, key, value });
  ghost.replicated(0, record('k', 'a'), 0);
  expect(ghost.mayLack(0, 5000)).toBe(false);
  ghost.replicated(1, record('other', 'b'), 0);
  expect(ghost.mayLack(0, 5000)).toBe(false);
  ghost.replicated(2, record('k', ''), 5000);
  expect([0, 1, 2].map((offset) => ghost.mayLack(offset, 5900))).toEqual([true, false, false]);
  expect(ghost.mayLack(2, 6000)).toBe(true);
});

test('log ghost: the log in an unavailable directory stays known beside its replacement', () => {
  const { ghost, observer, change, log } = made();
  change(append(0, 'a'));
  observer.opened(data([], '/broker/log-2'));
  expect(log.at(0)?.value).toBe('a');
  const anew = { ...seen(), directory: '/broker/log-2/T-0-i1' };
  observer.changed(anew, frame({ kind: 'create' }));
  expect(ghost.log(1, KEY).endOffset).toBe(0);
  expect(ghost.directoryOf(1, KEY)).toBe('id of /broker/log-2');
  expect(Array.from(ghost.logsOf(KEY), ([, { endOffset }]) => endOffset)).toEqual([1, 0]);
  // The directory returns. The broker goes on to serve the replacement.
  observer.opened(data([seen([], 1)]));
  expect(ghost.directoryOf(1, KEY)).toBe('id of /broker/log-2');
  observer.changed(anew, frame({ kind: 'stray' }));
  expect(ghost.log(1, KEY)).toBe(log);
});

test('log ghost: a log that is missing after a start is empty', () => {
  const { observer, change, log } = made();
  change(append(0, 'a'));
  observer.opened(data([]));
  expect(log.endOffset).toBe(0);
});

test.each([
  { verdict: 'damaged', epoch: 1, isOutdated: true },
  { verdict: 'damaged', epoch: 3, isOutdated: false },
  { verdict: 'crashed-intact', epoch: 1, isOutdated: false },
] as const)(
  'log ghost: after an unclean election in epoch 3, a $verdict log of epoch $epoch is outdated: $isOutdated',
  ({ verdict, epoch, isOutdated }) => {
    const { ghost, partition, files, observer } = made();
    partition.uncleanEpoch = 3;
    const bytes = batch(0, epoch, 'a');
    files.set(FIRST, bytes);
    observer.opened({ ...data([seen([{ baseOffset: 0, sizeBytes: bytes.length }], 1)]), verdict });
    expect(ghost.isOutdated(KEY, 1)).toBe(isOutdated);
  },
);

test('partition ghost: a lowered delete.retention.ms also applies to earlier tombstones and markers', () => {
  const ghost = new PartitionGhost({ flushed: true, hasRetention: false, compaction: { tombstoneMs: 86_400_000 } });
  ghost.replicated(0, { epoch: 0, key: 'deleted', value: '' }, 5000);
  ghost.replicated(
    1,
    { epoch: 0, key: undefined, value: 'marker', transaction: { producerId: 1, outcome: 'commit' } },
    5000,
  );
  ghost.replicated(2, { epoch: 0, key: 'kept', value: 'value' }, 5000);
  const removableAt = (nowMs: number): number[] => [0, 1, 2].filter((offset) => ghost.mayLack(offset, nowMs));
  expect(removableAt(6000)).toEqual([]);
  ghost.compaction = { tombstoneMs: 1000 };
  expect(removableAt(5900)).toEqual([]);
  expect(removableAt(6000)).toEqual([0, 1]);
});
