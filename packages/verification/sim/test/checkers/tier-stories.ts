import { present } from '@moldau/base';
import { TierManifest } from '@moldau/proto';
import type { BucketCopy } from '../../src/ghost/bucket-ghost.ts';
import type { Ghost } from '../../src/ghost/ghost.ts';
import type { PartitionGhost } from '../../src/ghost/partition-ghost.ts';
import { ReplicaLog } from '../../src/ghost/replica-log.ts';
import type { Observation, ReplicaView } from '../../src/observation.ts';
import { batch, broker, ghostWith, image, KEY, node, observation, partition, replica, type Story } from './states.ts';

/** Two values of one key, and its tombstone. */
const VALUES = ['a', 'b', ''];

function fill(log: ReplicaLog, values: readonly string[]): ReplicaLog {
  for (const [offset, value] of values.entries()) log.append(batch(offset, 5, value, 'key'));
  return log;
}

function copy(values: readonly string[], own: Partial<TierManifest> = {}): BucketCopy {
  const end = values.length;
  const manifest = TierManifest.create({ end, stableEnd: end, epochs: [{ epoch: 5, startOffset: 0 }], ...own });
  return {
    tierId: 'tier',
    manifest,
    log: fill(new ReplicaLog(), values),
    extents: [],
    objects: new Set(['pack']),
    faults: [],
  };
}

type Harm = (known: PartitionGhost, ghost: Ghost) => unknown;

/** Broker 1 leads a compacted partition. Two of its three records are saved, and the first is evicted. */
function tiered(harm?: Harm, view: Partial<ReplicaView> = {}): Observation {
  const ghost = ghostWith([]);
  const known = present(ghost.partition(KEY), 'the partition');
  const saved = copy(VALUES.slice(0, 2));
  Object.assign(known, { tierId: 'tier', compaction: { tombstoneMs: 1 }, committedEnd: 3, uploaded: saved, saved });
  const log = fill(ghost.log(1, KEY), VALUES);
  for (const record of log.records()) known.replicated(record.offset, record, 0);
  log.advanceStart(1);
  ghost.bucket.clusterManifest = 'catalog';
  ghost.bucket.keys.add('catalog').add('pack');
  harm?.(known, ghost);
  const leader = replica(1, { role: 'leader', startOffset: 1, highWatermark: 3, endOffset: 3, ...view });
  return observation({ ghost, quorum: [node(11, { image: image(9, partition()) })], brokers: [broker(1, [leader])] });
}

function story(complaint: RegExp, harm?: Harm, view?: Partial<ReplicaView>): Story {
  return { complaint, steps: () => [tiered(), tiered(harm, view)] };
}

function having(facts: Partial<PartitionGhost>): Harm {
  return (known) => Object.assign(known, facts);
}

/** The first record is evicted a second after its time: with the first local retention, and then with the second. */
function eviction(complaint: RegExp, ...limits: readonly Partial<PartitionGhost['localRetention']>[]): Story {
  const step = (limit: (typeof limits)[number], index: number): Observation =>
    tiered((known, { bucket, everKnown }) => {
      Object.assign(known.localRetention, limit);
      everKnown.set(KEY, known);
      const wallMs = (known.past.get(0)?.batchMs ?? 0) + 1_000;
      for (let count = 0; count <= index; count++)
        bucket.evictions.push({ key: KEY, directory: '/log', startOffset: 1, endOffset: 3, wallMs });
    });
  return { complaint, steps: () => limits.map(step) };
}

/** The leader evicts one record for the size of unreplicated ones. A follower without those then takes these starts. */
function followedEviction(...starts: readonly number[]): Observation {
  return tiered((known, { bucket, everKnown }) => {
    Object.assign(known.localRetention, { bytes: 300 });
    everKnown.set(KEY, known);
    bucket.evictions.push({ key: KEY, directory: '/leader', startOffset: 1, endOffset: 9, wallMs: 0 });
    for (const startOffset of starts)
      bucket.evictions.push({ key: KEY, directory: '/follower', startOffset, endOffset: 3, wallMs: 0 });
  });
}

/** The bucket is lost, and the leader begins a new copy up to this offset. */
function repaired(firstCopyEnd: number): Harm {
  return (known, { bucket }) => {
    bucket.isLost = true;
    known.uploaded = copy([], { firstCopyEnd });
  };
}

/**
 * The manifest says that its start is not stable. The deleted record below it belongs to a transaction, or ends one.
 */
function heldAtStart(outcome: 'abort' | undefined): Harm {
  return (known) => {
    known.past.set(0, { ...present(known.past.get(0), 'the first record'), transaction: { producerId: 7, outcome } });
    known.uploaded = copy(VALUES, { start: 1, stableEnd: 1 });
  };
}

/** Compaction has removed the first record of a transaction that is still open. The manifest names this stable end. */
function heldByCompacted(stableEnd: number): Harm {
  return (known) => {
    const transaction = { producerId: 7, outcome: undefined };
    known.past.set(0, { ...present(known.past.get(0), 'the first record'), transaction });
    const log = new ReplicaLog();
    log.append(batch(1, 5, 'b', 'key'));
    known.uploaded = { ...copy(VALUES.slice(0, 2), { stableEnd }), log };
  };
}

export const TIER_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'tier/keys-are-written-once': [story(/pack got other bytes/, (_, { bucket }) => bucket.overwritten.push('pack'))],
  'tier/referenced-objects-exist': [
    story(/cluster manifest catalog is missing/, (_, { bucket }) => bucket.keys.delete('catalog')),
    story(/reaches pack/, (_, { bucket }) => bucket.keys.delete('pack')),
  ],
  'tier/manifest-matches-history': [
    story(/goes back/, having({ uploaded: copy(['a']) })),
    story(/goes back/, having({ uploaded: copy([], { firstCopyEnd: 2 }) })),
    { complaint: /goes back/, steps: () => [tiered(), tiered(repaired(2)), tiered(), tiered(repaired(1))] },
    story(/offset 1 has x/, having({ saved: copy(['a', 'x']) })),
    story(/offset 2 has undefined/, having({ uploaded: copy(['a', 'b'], { end: 3 }) })),
    story(/nothing was replicated/, having({ uploaded: copy([...VALUES, 'd']) })),
    story(/has epoch 5/, having({ uploaded: copy(VALUES, { epochs: [] }) })),
    story(/stable end is 3/, having({ uploaded: copy(VALUES, { stableEnd: 2 }) })),
    {
      complaint: /stable end is 3, not 1/,
      steps: () => [tiered(heldAtStart(undefined)), tiered(heldAtStart('abort'))],
    },
    { complaint: /stable end is 2, not 1/, steps: () => [tiered(heldByCompacted(0)), tiered(heldByCompacted(1))] },
    story(/bytes, not 9/, having({ uploaded: copy(VALUES, { bytes: 9 }) })),
  ],
  'tier/start-is-justified': [
    story(/manifest of T:0 starts at 1/, having({ uploaded: copy(VALUES, { start: 1 }) })),
    story(/names the log start 1/, undefined, { historyStart: 1 }),
    story(/after a deletion below 1/, having({ deletedStart: 1 })),
  ],
  'tier/evicted-is-uploaded': [story(/starts at 1; it is saved below 0/, having({ saved: undefined }))],
  'tier/disks-keep-their-copies': [
    eviction(/below 1, which its configs/, { ms: 10 }, {}),
    eviction(/below 1, which its configs/, { ms: 10 }, { ms: 60_000 }),
    eviction(/below 1, which its configs/, { bytes: 200 }, { bytes: 300 }),
    { complaint: /follower gives up .* below 2/, steps: () => [followedEviction(1), followedEviction(1, 2)] },
    story(/broker 2 lacks t\/0/, (_, { bucket }) => bucket.overdue.copies.push('broker 2 lacks t/0')),
  ],
  'tier/last-values-survive': [
    story(/is gone there/, having({ uploaded: copy(['a', 'b'], { end: 3 }) })),
    story(/is gone on broker 1/, (_, ghost) => ghost.log(1, KEY).compact(0, 3, [])),
    {
      complaint: /at 2 is gone on broker 1/,
      steps: () =>
        [1, 2].map((outdated) =>
          tiered((known, ghost) => {
            known.outdated.add(outdated);
            ghost.log(1, KEY).compact(0, 3, []);
          }),
        ),
    },
  ],
  'tier/uploads-catch-up': [story(/t\/0 waits/, (_, { bucket }) => bucket.overdue.uploads.push('t/0 waits'))],
  'tier/no-garbage-remains': [story(/refers to old/, (_, { bucket }) => bucket.overdue.garbage.push('old'))],
};
