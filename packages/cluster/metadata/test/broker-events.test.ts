import { cpuUsage, stdout } from 'node:process';
import type { PartitionChangeRecord } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import {
  type ClusterImage,
  EMPTY_IMAGE,
  isActive,
  partitionOf,
  partitionsAfterMinIsrChange,
  partitionsAtRegistration,
  partitionsToPreferredLeaders,
  partitionsWithBroker,
  partitionsWithoutBroker,
  partitionsWithoutReplicas,
} from '../src/index.ts';
import { apply, partitionState, record, step } from './fixtures.ts';

const NONE: ReadonlySet<string> = new Set();

function cluster(): ClusterImage {
  const base = apply(
    EMPTY_IMAGE,
    ...[1, 2, 3].map((id) => record.register(id)),
    record.topic('F', 'flushed'),
    record.partition(partitionState('F', 0, [1, 2, 3])),
    record.topic('R', 'replicated'),
    record.partition(partitionState('R', 0, [1, 2, 3])),
    record.topic('S', 'single'),
    record.partition(partitionState('S', 0, [1])),
    record.config('topic', 'replicated', 'durability', 'replicated'),
  );
  return apply(base, ...[1, 2, 3].map((id) => record.state(base, id, false)));
}

const active = (image: ClusterImage) => (id: number) => isActive(image.brokers.get(id));

function after(image: ClusterImage, changes: readonly PartitionChangeRecord[]): (topicId: string) => unknown {
  const now = changed(image, () => changes);
  return (topicId) => states(now, topicId);
}

function changed(
  image: ClusterImage,
  ...steps: readonly ((image: ClusterImage) => readonly PartitionChangeRecord[])[]
): ClusterImage {
  return steps.reduce((now, decide) => {
    const changes = decide(now).map((value) => ({ record: { kind: 'partitionChange' as const, value } }));
    return apply(now, ...changes);
  }, image);
}

function states(image: ClusterImage, topicId: string): unknown {
  const state = partitionOf(image, topicId, 0);
  return [state?.isr, state?.elr, state?.leader];
}

describe('broker events', () => {
  test('a fenced broker leads nothing and is in no ISR', () => {
    const image = cluster();
    const state = after(image, partitionsWithoutBroker(image, 1, active(image)));
    expect(state('F')).toEqual([[2, 3], [], 2]);
    expect(state('S')).toEqual([[], [1], -1]);
  });

  test('a broker that is unfenced leads the partitions that waited for it', () => {
    const image = cluster();
    const fenced = apply(
      image,
      record.state(image, 1, true),
      ...partitionsWithoutBroker(image, 1, active(image)).map((value) => ({
        record: { kind: 'partitionChange' as const, value },
      })),
    );
    const state = after(fenced, partitionsWithBroker(fenced, 1, active(fenced)));
    expect(state('S')).toEqual([[1], [], 1]);
    expect(state('F')).toEqual([[2, 3], [], 2]);
  });

  test.each([
    ['clean', [[], [1], -1]],
    ['crashed-intact', [[], [1], -1]],
    // The only copy: it leads again, so that intact records can be read.
    ['damaged', [[], [1], -1]],
    ['new', [[], [], -1]],
  ] as const)('a broker restarts with a %s directory', (verdict, single) => {
    const image = cluster();
    const directories = [{ directoryId: 'directory-1', verdict }];
    const state = after(
      image,
      partitionsAtRegistration(image, { brokerId: 1, directories, offlineDirectories: [] }, NONE, active(image)),
    );
    expect(state('F')).toEqual([[2, 3], [], 2]);
    expect(state('S')).toEqual(single);
  });

  test('a broker that crashed stays in the ELR of a flushed topic, and leaves that of a replicated one', () => {
    const base = cluster();
    const shrunk = (topicId: string) => ({
      record: {
        kind: 'partitionChange' as const,
        value: {
          topicId,
          partition: 0,
          isr: { brokerIds: [2] },
          elr: { brokerIds: [1] },
          leader: 2,
          replicas: undefined,
          bumpLeaderEpoch: false,
          isRecoveringFromBucket: undefined,
          tailRemoval: undefined,
          failoverEpoch: undefined,
          originOrder: undefined,
          moved: undefined,
          addingReplicas: undefined,
          removingReplicas: undefined,
        },
      },
    });
    const image = apply(base, record.state(base, 1, true), shrunk('F'), shrunk('R'));
    const directories = [{ directoryId: 'directory-1', verdict: 'crashed-intact' as const }];
    const state = after(
      image,
      partitionsAtRegistration(image, { brokerId: 1, directories, offlineDirectories: [] }, NONE, active(image)),
    );
    expect(state('F')).toEqual([[2], [1], 2]);
    expect(state('R')).toEqual([[2], [], 2]);
  });

  test.each([
    ['offline', [[], [1], -1]],
    // The metadata does not know which directory holds the replica, so it may be this one.
    ['in use', [[], [], -1]],
  ] as const)('a directory returns after a crash, and was %s before', (was, kept) => {
    const [held, other] = [{ directoryId: 'a', verdict: 'clean' } as const, { directoryId: 'b', path: '/b' }];
    const base = apply(
      EMPTY_IMAGE,
      record.register(1, {
        directories: [held, { directoryId: 'b', verdict: was === 'offline' ? 'damaged' : 'clean' }],
        offlineDirectories: was === 'offline' ? [other] : [],
      }),
      record.topic('R', 'replicated'),
      record.config('topic', 'replicated', 'durability', 'replicated'),
      record.partition(
        partitionState('R', 0, [1, 2], {
          replicas: [1, 2].map((brokerId) => ({ brokerId, directoryId: '', incarnationId: `replica-${brokerId}` })),
          isr: [1],
        }),
      ),
    );
    const image = apply(base, record.state(base, 1, false));
    const directories = [held, { directoryId: 'b', verdict: 'crashed-intact' as const }];
    const changes = partitionsAtRegistration(
      image,
      { brokerId: 1, directories, offlineDirectories: [] },
      NONE,
      active(image),
    );
    expect(after(image, changes)('R')).toEqual(kept);
  });

  test('after a disk was wiped, its replicas are in the new directory', () => {
    const image = cluster();
    const changes = partitionsAtRegistration(
      image,
      { brokerId: 2, directories: [{ directoryId: 'fresh', verdict: 'new' }], offlineDirectories: [] },
      NONE,
      active(image),
    );
    const now = apply(image, ...changes.map((value) => ({ record: { kind: 'partitionChange' as const, value } })));
    expect(partitionOf(now, 'F', 0)?.replicas.map(({ directoryId }) => directoryId)).toEqual([
      'directory-1',
      'fresh',
      'directory-3',
    ]);
    expect(after(image, changes)('F')).toEqual([[1, 3], [], 1]);
  });

  test("one damaged replica does not affect the broker's other replicas", () => {
    const image = cluster();
    const clean = [{ directoryId: 'directory-1', verdict: 'clean' as const }];
    const registered = after(
      image,
      partitionsAtRegistration(
        image,
        { brokerId: 1, directories: clean, offlineDirectories: [] },
        new Set(['F:0']),
        active(image),
      ),
    );
    expect(registered('F')).toEqual([[2, 3], [], 2]);
    const lost = new Map([['F:0', 'damaged' as const]]);
    const reported = after(image, partitionsWithoutReplicas(image, 1, lost, active(image)));
    expect(reported('F')).toEqual([[2, 3], [], 2]);
    expect(reported('R')).toEqual([[1, 2, 3], [], 1]);
  });

  test('a sole copy keeps leading when it is damaged, but not when it is offline', () => {
    const image = cluster();
    const clean = [{ directoryId: 'directory-1', verdict: 'clean' as const }];
    const registered = after(
      image,
      partitionsAtRegistration(
        image,
        { brokerId: 1, directories: clean, offlineDirectories: [] },
        new Set(['S:0']),
        active(image),
      ),
    );
    expect(registered('S')).toEqual([[], [1], -1]);
    const damaged = new Map([['S:0', 'damaged' as const]]);
    expect(partitionsWithoutReplicas(image, 1, damaged, active(image))).toEqual([]);
    const offline = new Map([['S:0', 'offline' as const]]);
    expect(after(image, partitionsWithoutReplicas(image, 1, offline, active(image)))('S')).toEqual([[], [1], -1]);
  });

  test('offline replicas are not elected until their broker has registered with the directory', () => {
    const offline = new Map(['F:0', 'S:0'].map((key) => [key, 'offline' as const]));
    const image = changed(cluster(), (now) => partitionsWithoutReplicas(now, 1, offline, active(now)));
    expect([states(image, 'F'), states(image, 'S')]).toEqual([
      [[2, 3], [], 2],
      [[], [1], -1],
    ]);
    // A repeated report changes nothing, and an active broker is not enough.
    expect(partitionsWithoutReplicas(image, 1, offline, active(image))).toEqual([]);
    expect(partitionsWithBroker(image, 1, active(image))).toEqual([]);
    const directories = [{ directoryId: 'directory-1', verdict: 'clean' as const }];
    const back = changed(image, (now) =>
      partitionsAtRegistration(now, { brokerId: 1, directories, offlineDirectories: [] }, NONE, active(now)),
    );
    const unfenced = changed(back, (now) => partitionsWithBroker(now, 1, active(now)));
    expect(states(unfenced, 'S')).toEqual([[1], [], 1]);
  });

  test('an offline replica that was lost leaves the ELR, except a sole copy, which starts empty', () => {
    const keys = ['F:0', 'S:0'];
    const offline = new Map(keys.map((key) => [key, 'offline' as const]));
    const lost = new Map(keys.map((key) => [key, 'damaged' as const]));
    const image = changed(
      cluster(),
      (now) => partitionsWithoutBroker(now, 2, active(now)),
      (now) => partitionsWithoutBroker(now, 3, (id) => id === 1),
      (now) => partitionsWithoutReplicas(now, 1, offline, (id) => id === 1),
    );
    expect(states(image, 'F')).toEqual([[], [1, 3], -1]);
    const after = changed(image, (now) => partitionsWithoutReplicas(now, 1, lost, (id) => id === 1));
    expect([states(after, 'F'), states(after, 'S')]).toEqual([
      [[], [3], -1],
      [[1], [], 1],
    ]);
  });
});

test('broker events: a lower min.insync.replicas clears ELRs that are no longer valid', () => {
  const base = cluster();
  const image = apply(base, {
    record: {
      kind: 'partitionChange',
      value: {
        topicId: 'F',
        partition: 0,
        isr: { brokerIds: [1] },
        elr: { brokerIds: [2] },
        leader: undefined,
        replicas: undefined,
        bumpLeaderEpoch: false,
        isRecoveringFromBucket: undefined,
        tailRemoval: undefined,
        failoverEpoch: undefined,
        originOrder: undefined,
        moved: undefined,
        addingReplicas: undefined,
        removingReplicas: undefined,
      },
    },
  });
  const lowered = apply(image, record.config('topic', 'flushed', 'min.insync.replicas', '1'));
  expect(after(lowered, partitionsAfterMinIsrChange(lowered, active(lowered), 'flushed'))('F')).toEqual([[1], [], 1]);
  expect(partitionsAfterMinIsrChange(image, active(image))).toEqual([]);
});

test('broker events: leadership returns to the preferred replica when it is in the ISR', () => {
  const base = cluster();
  const image = apply(base, {
    record: {
      kind: 'partitionChange',
      value: {
        topicId: 'F',
        partition: 0,
        isr: undefined,
        elr: undefined,
        leader: 3,
        replicas: undefined,
        bumpLeaderEpoch: false,
        isRecoveringFromBucket: undefined,
        tailRemoval: undefined,
        failoverEpoch: undefined,
        originOrder: undefined,
        moved: undefined,
        addingReplicas: undefined,
        removingReplicas: undefined,
      },
    },
  });
  expect(partitionsToPreferredLeaders(image, active(image))).toMatchObject([{ topicId: 'F', leader: 1 }]);
});

test('broker events: fencing a broker with 6,667 of 10,000 partitions takes one batch and one copy of the image', () => {
  let base = apply(EMPTY_IMAGE, ...[1, 2, 3].map((id) => record.register(id)));
  base = apply(base, ...[1, 2, 3].map((id) => record.state(base, id, false)));
  const rotation = [
    [1, 2],
    [2, 3],
    [3, 1],
  ];
  for (let topic = 0; topic < 100; topic++) {
    const states = Array.from({ length: 100 }, (_, index) =>
      partitionState(`T${topic}`, index, rotation[(topic * 100 + index) % 3] ?? []),
    );
    base = apply(base, record.topic(`T${topic}`, `topic-${topic}`), ...states.map((state) => record.partition(state)));
  }
  const start = cpuUsage();
  const changes = partitionsWithoutBroker(base, 1, active(base));
  const { image, delta } = step(
    base,
    record.state(base, 1, true),
    ...changes.map((value) => ({ record: { kind: 'partitionChange' as const, value } })),
  );
  const { user, system } = cpuUsage(start);
  const tookMs = (user + system) / 1000;
  stdout.write(
    `fenced a broker with ${changes.length} of 10,000 partitions in ${tookMs.toFixed(1)} ms of processor time, ${delta.copies.images} image copy, ${delta.copies.topics} topic copies\n`,
  );
  expect(changes.length).toBe(6667);
  expect(delta.copies).toMatchObject({ images: 1, topics: 100 });
  expect(delta.partitions).toHaveLength(6667);
  expect(image.topics.get('T0')?.partitions[0]).toMatchObject({ leader: 2, isr: [2], elr: [1], leaderEpoch: 1 });
});
