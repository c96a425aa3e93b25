import { pureChecksum, utf8Encode } from '@moldau/base';
import type { ClusterImage } from '@moldau/metadata';
import { TierManifest } from '@moldau/proto';
import { assignBatch, BatchBuilder, markerBatch, producerResetBatch } from '@moldau/records';
import type { GroupPosition, Origin, PointCut, PointGhost } from '../../src/ghost/backup-ghost.ts';
import type { BucketCopy } from '../../src/ghost/bucket-ghost.ts';
import { Ghost } from '../../src/ghost/ghost.ts';
import { PartitionGhost } from '../../src/ghost/partition-ghost.ts';
import { ReplicaLog } from '../../src/ghost/replica-log.ts';
import { image, KEY, observation, partition, type Story } from './states.ts';

/** Words are records of one key, and their offsets are their times. `open` is one of a transaction, and `-` a gap. After `|` the epoch is higher. */
const DATA = 'a b open commit c';
const OFFSETS = 'x y open commit z';
const OFFSETS_KEY = 'O:0';
const PRODUCER = { producerId: 7, producerEpoch: 0, baseSequence: 0 };
const POSITION: GroupPosition = { group: 'g', isShared: false, topic: 'topic', partition: 0, offset: 2 };
const IMAGE = imageOf('topic');

function imageOf(name: string): ClusterImage {
  const made = image(9, partition(), undefined, name);
  const topicIds = made.topicIds.edit();
  topicIds.set(name, 'T');
  return { ...made, topicIds: topicIds.finish(), nextProducerId: 8 };
}

function batchOf(word: string, timeMs: number): Uint8Array {
  if (word === 'reset') return producerResetBatch(0, 0, pureChecksum);
  if (word === 'commit' || word === 'abort')
    return markerBatch({ outcome: word, coordinatorEpoch: 0 }, PRODUCER, timeMs, pureChecksum);
  const builder = new BatchBuilder(word === 'open' ? { producer: PRODUCER, transactional: true } : {});
  builder.append({ key: utf8Encode('key'), value: utf8Encode(word), headers: [] }, timeMs);
  return builder.finish(pureChecksum);
}

function copyOf(words: string, start = 0): BucketCopy {
  const log = new ReplicaLog();
  let leaderEpoch = 5;
  for (const [baseOffset, marked] of words.split(' ').entries()) {
    const word = marked.replace('|', '');
    if (word !== marked) leaderEpoch++;
    const batch = batchOf(word, baseOffset);
    assignBatch(batch, 0, { baseOffset, leaderEpoch });
    if (word !== '-') log.append(batch);
  }
  return {
    tierId: 'tier',
    manifest: TierManifest.create({ start, end: log.endOffset }),
    log,
    extents: [],
    objects: new Set(),
    faults: [],
  };
}

/** By default it cuts data and offsets within the transaction. */
function point(own: Partial<PointGhost> = {}, cut: Partial<PointCut> = {}): PointGhost {
  const cuts = new Map([
    [KEY, { topic: 'topic', copy: copyOf(DATA), end: 3, ...cut }],
    [OFFSETS_KEY, { topic: '__consumer_offsets', copy: copyOf(OFFSETS), end: 3 }],
  ]);
  return { id: 'P', beganMs: 2, image: IMAGE, cuts, leftOut: [], positions: [POSITION], objects: new Set(), ...own };
}

function replicate(ghost: Ghost, key: string, words: string): PartitionGhost {
  const known = new PartitionGhost({ flushed: true, hasRetention: false });
  for (const record of copyOf(words).log.records()) known.replicated(record.offset, record, record.offset);
  [known.committedEnd, known.bornMs] = [known.past.size, 1];
  for (const all of [ghost.everKnown, ghost.partitions]) all.set(key, known);
  return known;
}

type Harm = (ghost: Ghost, data: PartitionGhost) => unknown;

/** The first step has a point, an heir and a restore that are right. */
function story(complaint: RegExp, ...harms: readonly Harm[]): Story {
  return exception(complaint, [made(), heir('a b open abort reset'), restored()], harms);
}

/** The first step is a case that a checker excuses, and the second a close one that it must still report. */
function exception(complaint: RegExp, excused: readonly Harm[], harms: readonly Harm[]): Story {
  const step = (changes: readonly Harm[]): ReturnType<typeof observation> => {
    const ghost = new Ghost();
    const data = replicate(ghost, KEY, DATA);
    replicate(ghost, OFFSETS_KEY, OFFSETS);
    ghost.backup.images.push({ atMs: 0, image: IMAGE });
    for (const change of changes) change(ghost, data);
    return observation({ ghost });
  };
  return { complaint, steps: () => [step(excused), step(harms)] };
}

function made(own?: Partial<PointGhost>, cut?: Partial<PointCut>): Harm {
  return ({ backup }) => backup.points.push(point(own, cut));
}

function heir(words: string, cut: Origin['cut'] = { kind: 'point', point: point() }, start = 0): Harm {
  return (ghost) => {
    ghost.backup.origins.set('heir', { ghost, topicId: 'T', cut });
    ghost.backup.heirs.push({ topic: 'heir', partition: 0, copy: copyOf(words, start) });
  };
}

function restored(own: Partial<ClusterImage> = {}, positions = [POSITION]): Harm {
  return ({ backup }) =>
    backup.restores.push({ point: point(), image: { ...IMAGE, ...own }, positions, deleted: [], returning: [] });
}

/** The point has an offset of a topic that it lacks. */
function outlasted(
  answered: Partial<GroupPosition>,
  deleted: readonly string[],
  returning: readonly string[] = [],
): Harm {
  const gone = { ...POSITION, topic: 'gone' };
  const restore = { point: point({ positions: [POSITION, gone] }), image: IMAGE, deleted, returning };
  return ({ backup }) => backup.restores.push({ ...restore, positions: [POSITION, { ...gone, ...answered }] });
}

/** The source is a fork that recovered these records during the point. */
function recovering(words: string): Harm {
  return (ghost) => {
    const known = replicate(ghost, KEY, words);
    [known.bornMs, known.inheritedEnd] = [9, known.past.size];
  };
}

/** An unclean election has lost the marker of these records. */
function torn(key: string, value: string): Harm {
  return ({ everKnown }) => everKnown.get(key)?.torn.add(value);
}

/** A point has been saved this long after an outage began, with these topics. */
function outage(nowMs: number, saved: Partial<PointGhost>): ReturnType<typeof observation> {
  const ghost = new Ghost();
  ghost.backup.outage = { sinceMs: 0, what: 'a topic has no leader', healthy: [KEY] };
  ghost.backup.saved = [point(saved)];
  return observation({ ghost, nowMs });
}

const compacted: Harm = (_, data) => Object.assign(data, { compaction: { tombstoneMs: 1 } });

export const BACKUP_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'backup/point-matches-history': [
    story(/lacks topic id/, made({ image: imageOf('other') })),
    story(/lacks topic\/0/, made({ cuts: new Map() })),
    story(/offset 1 has x/, made({}, { copy: copyOf('a x open') })),
    story(/offset 0 is missing/, made({}, { copy: copyOf('- b open') })),
    story(/nothing has deleted below 1/, made({}, { copy: copyOf('- b open', 1) })),
    story(/last value at undefined instead of 1/, compacted, made({}, { copy: copyOf('- - open commit') })),
    story(/replicated up to 2/, made({}, { end: 1 })),
  ],
  'backup/transactions-are-whole': [
    story(/splits a transaction/, made({}, { end: 4 })),
    exception(
      /splits a transaction/,
      [made({}, { end: 4 }), torn(KEY, 'open')],
      [made({}, { end: 4 }), torn(KEY, 'b')],
    ),
    story(/was told so before/, made(), ({ backup }) => backup.commitsTold.set('open', 1)),
  ],
  'backup/no-group-is-ahead': [
    story(/g is at 4/, made({ positions: [{ ...POSITION, offset: 4 }] })),
    exception(
      /g is at 5/,
      [made({ positions: [{ ...POSITION, offset: 4 }] }), (_, data) => Object.assign(data, { lostEnd: 4 })],
      [made({ positions: [{ ...POSITION, offset: 5 }] }), (_, data) => Object.assign(data, { lostEnd: 4 })],
    ),
    story(/could read up to 2/, made({ positions: [] }, { end: 1 })),
    story(/starts at 1/, made({}, { copy: copyOf('- b open', 1) }), (_, data) => data.deletionAsked(1, 4)),
  ],
  'backup/heir-matches-origin': [
    story(/instead of \[abort 7/, heir('a b open reset')),
    story(/offset 1 has x/, heir('a x open abort reset')),
    story(/offset 1 is later than 0/, heir('a b reset', { kind: 'time', timeMs: 0, askedMs: 9 })),
    story(/lacks the records up to 2/, heir('a reset', { kind: 'time', timeMs: 1, askedMs: 9 })),
    story(/lacks the records up to 5/, heir('a b reset', { kind: 'deletion' })),
    exception(
      /lacks the records up to 3/,
      [(ghost) => replicate(ghost, KEY, 'a open commit commit'), heir('a open commit reset', { kind: 'deletion' })],
      [(ghost) => replicate(ghost, KEY, 'a open commit commit'), heir('a reset', { kind: 'deletion' })],
    ),
    exception(
      /lacks the records up to 4/,
      [recovering('a b open |abort reset'), heir('a b open |abort reset')],
      [recovering('a b abort abort |reset'), heir('a b |reset')],
    ),
    exception(
      /\[abort 7,abort \d+\] follow/,
      [
        (ghost) => Object.assign(replicate(ghost, KEY, 'open a b'), { firstOffset: 1 }),
        heir('- a b abort reset', { kind: 'deletion' }, 1),
      ],
      [
        (ghost) => Object.assign(replicate(ghost, KEY, 'open commit b'), { firstOffset: 2 }),
        heir('- - b abort reset', { kind: 'deletion' }, 2),
      ],
    ),
  ],
  'backup/points-keep-coming': [
    {
      complaint: /since 5000 ms/,
      steps: () => [outage(80_000, { beganMs: 5_000 }), outage(200_000, { beganMs: 5_000 })],
    },
    { complaint: /since 0 ms/, steps: () => [outage(200_000, { beganMs: 199_000, cuts: new Map() })] },
  ],
  'backup/restore-matches-point': [
    story(/lacks topic partitions/, restored(imageOf('other'))),
    story(/lacks topic offset of g/, restored({}, [])),
    exception(/has gone offset of g in 0=2/, [outlasted({}, ['gone'])], [outlasted({}, [])]),
    exception(/has gone offset of g in 0=4/, [outlasted({}, [], ['gone'])], [outlasted({ offset: 4 }, [], ['gone'])]),
    exception(/has gone offset of g in 0=3/, [outlasted({}, ['gone'])], [outlasted({ offset: 3 }, ['gone'])]),
    story(/producer ids begin at 0/, restored({ nextProducerId: 0 })),
    story(/has not recovered/, restored(), (ghost) => ghost.everKnown.delete(KEY)),
  ],
};
