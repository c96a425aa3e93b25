import { present } from '@moldau/base';
import { configResourceKey, EMPTY_IMAGE } from '@moldau/metadata';
import { TierEntry, TierManifest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { offsetsInOrder } from '../../src/checkers/replication/offsets-in-order.ts';
import type { PointGhost } from '../../src/ghost/backup-ghost.ts';
import type { BucketCopy } from '../../src/ghost/bucket-ghost.ts';
import { Ghost } from '../../src/ghost/ghost.ts';
import { lastingName } from '../../src/ghost/job-history.ts';
import { ReplicaLog } from '../../src/ghost/replica-log.ts';
import { JOB_TOPIC, jobOptions } from '../../src/job-plan.ts';
import { JobGhosts } from '../../src/world/observe/job-ghosts.ts';
import { topicGhosts } from '../../src/world/observe/topic-ghosts.ts';
import { shortReplicas } from '../../src/world/tier-liveness.ts';
import { batch, broker, image, KEY, node, observation, partition, replica } from '../checkers/states.ts';

const PLAIN = { 'retention.ms': '1000' };
const QUEUE = { ...PLAIN, 'queue.groups': 'q' };
/** Offset 1 had a duplicate. */
const STORED = [0, 2, 3];

/** The ghost learns of a topic with these configs, whose ISR has only broker 1. */
function topicWith(configs: Readonly<Record<string, string>>, ghost = new Ghost()) {
  const resource = { type: 'topic', name: JOB_TOPIC, values: new Map(Object.entries(configs)) } as const;
  const bare = image(9, partition({ isr: [1] }), undefined, JOB_TOPIC);
  const quorum = [
    node(11, { image: { ...bare, configs: EMPTY_IMAGE.configs.with([[configResourceKey(resource), resource]]) } }),
  ];
  const seen = observation({ ghost, quorum });
  topicGhosts(ghost, () => undefined)(seen);
  return { ghost, seen, known: present(ghost.partition(KEY), 'the partition') };
}

function filled(log: ReplicaLog, offsets: readonly number[]): ReplicaLog {
  for (const offset of offsets) log.append(batch(offset, 1, 'v'));
  return log;
}

function inBucket(extents: readonly TierEntry[] = []): BucketCopy {
  const log = filled(new ReplicaLog(), STORED);
  return { tierId: 'tier', manifest: TierManifest.create({ end: 4 }), log, extents, objects: new Set(), faults: [] };
}

/** The source has done all its jobs, but only the first before the point. */
function restoredWith(configs: Readonly<Record<string, string>>) {
  const source = topicWith(QUEUE);
  const { jobs } = source.ghost;
  source.known.inherit(inBucket());
  const plan = present(jobOptions(1).jobs, 'a plan');
  new JobGhosts(
    { ghost: source.ghost, wallMs: Infinity },
    { ...plan, queues: [{ ...plan.queues[0], name: 'q' }] },
  ).look();
  for (const job of jobs.all) job.attempts.push({ count: 1, state: 'done' });
  jobs.settledAtPoints.set('point', jobs.all.slice(0, 1));
  const ghost = new Ghost();
  const cut = { kind: 'point', point: { id: 'point' } as PointGhost } as const;
  ghost.backup.origins.set(JOB_TOPIC, { ghost: source.ghost, topicId: 'T', cut });
  const copy = topicWith(configs, ghost);
  copy.known.inherit(inBucket());
  return { ...copy, jobs };
}

test.each([
  { lacks: 'an inherited gap, without a queue', configs: PLAIN, offsets: STORED, isRight: true },
  { lacks: 'a finished job, without a queue', configs: PLAIN, offsets: [2, 3], isRight: false },
  { lacks: 'a later offset, without a queue', configs: PLAIN, offsets: [...STORED, 5], isRight: false },
  { lacks: 'a finished job', configs: QUEUE, offsets: [2, 3], isRight: true },
  { lacks: 'a finished job, without retention', configs: { 'queue.groups': 'q' }, offsets: [2, 3], isRight: false },
  { lacks: 'an unfinished job', configs: QUEUE, offsets: [0, 3], isRight: false },
])('copy of a queue: may lack $lacks: $isRight', ({ configs, offsets, isRight }) => {
  const { ghost } = restoredWith(configs);
  const { endOffset } = filled(ghost.log(1, KEY), offsets);
  const view = replica(1, { endOffset, highWatermark: 4, epochs: [{ epoch: 1, startOffset: 0 }] });
  const look = (): void => offsetsInOrder.create()(observation({ ghost, brokers: [broker(1, [view])] }));
  if (isRight) expect(look).not.toThrow();
  else expect(look).toThrow(`${offsets.length} records in [0, ${endOffset})`);
});

test('copy of a queue: retention passes a job only after the copy has done it', () => {
  const { known, jobs } = restoredWith(QUEUE);
  const mayStart = (): boolean[] => [2, 3, 4].map((offset) => known.mayDeleteBelow(offset));
  expect(mayStart()).toEqual([true, false, false]);
  jobs.doneInTakeover.push(lastingName('q', { partition: 0, offset: 2, value: 'v' }));
  expect(mayStart()).toEqual([true, true, false]);
});

test('copy of a queue: a job that was lost with the bucket holds back no retention, but a later one does', () => {
  const { known, jobs } = restoredWith(QUEUE);
  known.giveUpBelow(3);
  known.retained(4);
  expect(known.legalStart).toBe(3);
  jobs.doneInTakeover.push(lastingName('q', { partition: 0, offset: 3, value: 'v' }));
  known.retained(4);
  expect(known.legalStart).toBe(4);
});

test.each([
  { lacks: 'expired jobs', configs: QUEUE, wallMs: 1_002, isRight: true },
  { lacks: 'a job that has not expired', configs: QUEUE, wallMs: 1_001, isRight: false },
  { lacks: 'a part of an extent that has begun to expire', configs: QUEUE, wallMs: 1_000, end: 4, isRight: true },
  { lacks: 'a part of a younger extent', configs: QUEUE, wallMs: 999, end: 4, isRight: false },
  { lacks: 'a whole extent that has begun to expire', configs: QUEUE, wallMs: 1_000, end: 3, isRight: false },
  { lacks: 'jobs beyond the size', configs: { ...QUEUE, 'retention.bytes': '100' }, wallMs: 0, isRight: true },
  { lacks: 'jobs within the size', configs: { ...QUEUE, 'retention.bytes': '200' }, wallMs: 0, isRight: false },
  { lacks: 'expired records, without a queue', configs: PLAIN, wallMs: 1_002, isRight: false },
])('disk of a tiered queue: may lack $lacks: $isRight', ({ configs, wallMs, end = 1, isRight }) => {
  const { ghost, known, seen } = topicWith(configs);
  for (const offset of STORED) known.replicated(offset, { epoch: 1, key: undefined, value: 'v', batchMs: offset }, 0);
  Object.assign(known, { tierId: 'tier', committedEnd: 4, uploaded: inBucket([TierEntry.create({ base: 0, end })]) });
  filled(ghost.log(1, KEY), STORED).advanceStart(3);
  expect([...shortReplicas(seen, wallMs)]).toEqual(isRight ? [] : ['broker 1 lacks jobs/0 from 0 to 3']);
});
