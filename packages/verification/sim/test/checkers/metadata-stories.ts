import { applyBatch, encodeBatch } from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { Ghost } from '../../src/ghost/ghost.ts';
import type { Observation } from '../../src/observation.ts';
import { broker, brokerState, image, node, observation, partition, type Story } from './states.ts';

type State = ReturnType<typeof image>;

/** Returns an observation for each committed image. */
function committed(...states: readonly State[]): () => readonly Observation[] {
  return () => states.map((state) => observation({ quorum: [node(11, { image: state })] }));
}

/** Observes two images; all batches between them are committed within one event. */
function atOnce(
  before: State,
  after: State,
  batches: readonly (readonly MetadataRecord[])[],
): () => readonly Observation[] {
  const log = batches.map((records) => ({ term: 1, payload: encodeBatch(records, 0) }));
  const leader = { log, baseIndex: before.offset, commitIndex: before.offset + log.length };
  return () => [
    observation({ quorum: [node(11, { ...leader, image: before })] }),
    observation({ quorum: [node(11, { ...leader, image: after })] }),
  ];
}

const change = (of: { readonly leader?: number; readonly isr?: readonly number[] }): MetadataRecord => ({
  record: {
    kind: 'partitionChange',
    value: {
      topicId: 'T',
      partition: 0,
      isr: of.isr && { brokerIds: of.isr },
      elr: undefined,
      leader: of.leader,
      replicas: undefined,
      moved: undefined,
      addingReplicas: undefined,
      removingReplicas: undefined,
      bumpLeaderEpoch: false,
      isRecoveringFromBucket: undefined,
      tailRemoval: undefined,
      failoverEpoch: undefined,
      originOrder: undefined,
    },
  },
});

const replicas = (...ids: readonly number[]) =>
  ids.map((brokerId) => ({ brokerId, directoryId: '', incarnationId: '' }));

const fence = (brokerId: number, fenced: boolean): MetadataRecord => ({
  record: {
    kind: 'brokerState',
    value: { brokerId, brokerEpoch: brokerId, fenced, shuttingDown: false, demotion: undefined },
  },
});

const registration = (brokerId: number, verdict: 'clean' | 'damaged'): MetadataRecord => {
  const { fenced, shuttingDown, ...record } = brokerState(brokerId, {
    brokerEpoch: 0,
    directories: [{ directoryId: `d${brokerId}`, verdict }],
  });
  return { record: { kind: 'registerBroker', value: record } };
};

const fencedThird = [brokerState(1), brokerState(2), brokerState(3, { fenced: true })];
const back = (verdict: 'clean' | 'damaged', brokerEpoch: number) => [
  brokerState(1),
  brokerState(2),
  brokerState(3, { brokerEpoch, directories: [{ directoryId: 'd3', verdict }] }),
];

const DEMOTION = { part: 'contact', evidence: 'it is silent', peerIds: [], sinceMs: 0, delayMs: 2_000 } as const;

/** Returns an image of five brokers, of which these are demoted. Broker 1 leads. */
const withDemoted = (
  offset: number,
  demotedIds: readonly number[],
  state = partition(),
  part: 'contact' | 'link' = 'contact',
): State =>
  image(
    offset,
    state,
    [1, 2, 3, 4, 5].map((id) =>
      brokerState(
        id,
        demotedIds.includes(id) ? { demotion: { ...DEMOTION, part, peerIds: part === 'link' ? [5] : [] } } : {},
      ),
    ),
  );

function committedWith(prepare: (ghost: Ghost) => void, ...states: readonly State[]): () => readonly Observation[] {
  return () => {
    const ghost = new Ghost();
    prepare(ghost);
    return states.map((state) => observation({ ghost, quorum: [node(11, { image: state })] }));
  };
}

/** Returns an image after a recovery at epoch 100, whose partition has no leader and is noted as unelected. */
function recovered(offset: number, leaderEpoch: number): State {
  const before = image(offset - 1, partition({ leader: -1, isr: [], leaderEpoch }));
  const noteRecord = (resourceName: string, name: string, value: string): MetadataRecord => ({
    record: { kind: 'config', value: { resourceType: 'founding', resourceName, name, value } },
  });
  const records = [noteRecord('recovery', 'id', '100-x'), noteRecord('unelected', 'T/0', '1,2;')];
  return applyBatch(before, { version: 1, records, timestampMs: 0 }, { offset, epoch: 1 }).image;
}

const withoutRun = (brokerId: number) => brokerState(brokerId, { brokerEpoch: 100, incarnationId: '' });

export const METADATA_STORIES: Readonly<Record<string, readonly Story[]>> = {
  'metadata/few-are-demoted': [
    {
      complaint: /brokers 2,3,4 of 1,2,3,4,5 are demoted/,
      steps: committed(withDemoted(1, []), withDemoted(2, [2, 3]), withDemoted(3, [2, 3, 4])),
    },
    {
      complaint: /brokers 1,2,4,5 of 1,2,3,4,5 are demoted/,
      steps: committedWith(
        ({ units }) => void units.set(4, 1).set(5, 1),
        withDemoted(1, []),
        withDemoted(2, [1, 4, 5]),
        withDemoted(3, [1, 2, 4, 5]),
      ),
    },
  ],
  'metadata/demoted-leads-last': [
    {
      complaint: /the demoted broker 1 leads beside 3/,
      steps: committed(withDemoted(1, [1, 2], partition({ isr: [1, 2] })), withDemoted(2, [1, 2])),
    },
  ],
  'metadata/core-is-not-demoted': [
    {
      complaint: /broker 2 is demoted: it is silent/,
      steps: committedWith(
        ({ blameless }) => void blameless.add(2),
        withDemoted(1, []),
        withDemoted(2, [3]),
        withDemoted(3, [2, 3]),
      ),
    },
    ...(
      [
        [3, 'link'],
        [2, 'contact'],
      ] as const
    ).map(([brokerId, part]) => ({
      complaint: new RegExp(`broker ${brokerId} is demoted`),
      steps: committedWith(
        ({ blameless, linkEnds }) => {
          blameless.add(2).add(3);
          linkEnds.add(2);
        },
        withDemoted(1, []),
        withDemoted(2, [2], partition(), 'link'),
        withDemoted(3, [brokerId], partition(), part),
      ),
    })),
    // Short flaps excuse one demotion, and only for that link.
    ...[
      [withDemoted(2, [2], partition(), 'link'), withDemoted(3, [3], partition(), 'link')],
      [withDemoted(2, [3])],
    ].map((states) => ({
      complaint: /broker 3 is demoted/,
      steps: committedWith(
        ({ blameless, brieflyFlapping }) => {
          blameless.add(2).add(3);
          brieflyFlapping.add(5);
        },
        withDemoted(1, []),
        ...states,
      ),
    })),
  ],
  'metadata/isr-and-elr-sets': [
    {
      complaint: /isr 1 and elr 1/,
      steps: committed(image(1, partition({ isr: [1], elr: [3] })), image(2, partition({ isr: [1], elr: [1] }))),
    },
    {
      complaint: /isr 1,1 names a broker twice/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [1, 1] }))),
    },
    {
      complaint: /isr 1,4 of replicas 1,2,3/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [1, 4] }))),
    },
    {
      complaint: /elr 4 of replicas 1,2,3/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [1], elr: [4] }))),
    },
    {
      complaint: /elr 3 beside isr 1,2, which is enough/,
      steps: committed(image(1, partition({ isr: [1], elr: [3] })), image(2, partition({ isr: [1, 2], elr: [3] }))),
    },
    {
      complaint: /leader 4 of replicas 1,2,3/,
      steps: committed(image(1, partition()), image(2, partition({ leader: 4 }))),
    },
  ],
  'metadata/internal-topics-are-replicated': [
    {
      complaint: /__consumer_offsets\/0 has the replication factor 1/,
      steps: () => {
        const single = { ...partition({ isr: [1] }), replicas: partition().replicas.slice(0, 1) };
        return committed(image(1, single), image(2, single, undefined, '__consumer_offsets'))();
      },
    },
  ],
  'metadata/isr-is-active': [
    {
      complaint: /broker 3 of isr 1,2,3 is fenced/,
      steps: committed(image(1, partition({ isr: [1, 2] }), fencedThird), image(2, partition(), fencedThird)),
    },
  ],
  'metadata/leader-was-eligible': [
    {
      complaint: /leader 2 was elected from outside isr {2}and elr/,
      // Only the first election after a recovery is excused, even if its note stays.
      steps: committed(
        recovered(2, 100),
        image(3, partition({ isr: [3], leader: 3, leaderEpoch: 101 })),
        recovered(4, 102),
        image(5, partition({ isr: [2], leader: 2, leaderEpoch: 103 })),
      ),
    },
    {
      complaint: /broker 3 was elected while fenced/,
      steps: committed(recovered(2, 100), image(3, partition({ isr: [3], leader: 3, leaderEpoch: 101 }), fencedThird)),
    },
    {
      complaint: /leader 3 was elected from outside isr 1,2 and elr/,
      steps: committed(
        withDemoted(1, [1], partition({ isr: [1] })),
        withDemoted(2, [1], partition({ isr: [1, 2], leader: 2, leaderEpoch: 6 })),
        withDemoted(3, [1], partition({ isr: [1, 2, 3], leader: 3, leaderEpoch: 7 })),
      ),
    },
    {
      complaint: /leader 1 was elected from outside isr 2,3 and elr/,
      // Broker 2 has a sick link to broker 1, which excuses the election of 3 alone.
      steps: committed(
        ...[
          partition({ isr: [1, 2] }),
          partition({ isr: [1, 2, 3], leader: 3, leaderEpoch: 6 }),
          partition({ isr: [2, 3], leader: 3, leaderEpoch: 6 }),
          partition({ isr: [1, 2, 3], leader: 1, leaderEpoch: 7 }),
        ].map((state, index) =>
          image(index + 1, state, [
            brokerState(1),
            brokerState(2, { demotion: { ...DEMOTION, part: 'link', peerIds: [1] } }),
            brokerState(3),
          ]),
        ),
      ),
    },
    {
      complaint: /leader 2 was elected from outside isr 1 and elr/,
      steps: committed(
        withDemoted(1, [1], partition({ isr: [1] })),
        withDemoted(2, [1], partition({ isr: [2], leader: 2, leaderEpoch: 6 })),
      ),
    },
    {
      complaint: /leader 3 was elected uncleanly while 1,2 lived/,
      steps: () => {
        const ghost = new Ghost();
        ghost.uncleanAsked.add('T:0');
        const states = [
          image(1, partition({ isr: [1, 2] })),
          image(2, partition({ isr: [3], leader: 3, leaderEpoch: 6, partitionEpoch: 8 })),
        ];
        return states.map((state) => observation({ ghost, quorum: [node(11, { image: state })] }));
      },
    },
    {
      complaint: /leader 3 was elected from outside isr 1,2 and elr/,
      steps: committed(
        image(1, partition({ isr: [1, 2] })),
        image(2, partition({ isr: [3], leader: 3, leaderEpoch: 6, partitionEpoch: 8 })),
      ),
    },
    {
      complaint: /leader 3 was elected from outside isr 1,2 and elr/,
      // The final state does not show the first batch, because the second one hides it.
      steps: atOnce(
        image(4, partition({ isr: [1, 2] })),
        image(6, partition({ isr: [3, 1], leader: 3, leaderEpoch: 6, partitionEpoch: 9 })),
        [[change({ leader: 3, isr: [3] })], [change({ isr: [3, 1] })]],
      ),
    },
    {
      complaint: /broker 3 was elected while fenced/,
      steps: committed(
        image(1, partition(), fencedThird),
        image(2, partition({ leader: 3, leaderEpoch: 6, partitionEpoch: 8 }), fencedThird),
      ),
    },
    {
      complaint: /broker 3 was elected while fenced/,
      steps: atOnce(
        image(4, partition(), fencedThird),
        image(6, partition({ leader: 3, leaderEpoch: 6, partitionEpoch: 8 })),
        [[change({ leader: 3 })], [fence(3, false)]],
      ),
    },
    {
      complaint: /leader 1 is not in isr 2,3/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [2, 3], partitionEpoch: 8 }))),
    },
  ],
  'metadata/epochs-grow': [
    {
      complaint: /leader changed within epoch 5/,
      steps: committed(image(1, partition()), image(2, partition({ leader: 2, partitionEpoch: 8 }))),
    },
    {
      complaint: /leader epoch 5 to 4/,
      steps: committed(image(1, partition()), image(2, partition({ leaderEpoch: 4, partitionEpoch: 8 }))),
    },
    {
      complaint: /partition epoch 7 to 6/,
      steps: committed(image(1, partition()), image(2, partition({ partitionEpoch: 6 }))),
    },
    {
      complaint: /changed within partition epoch 7/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [1, 2] }))),
    },
    {
      complaint: /changed within partition epoch 7/,
      steps: committed(image(1, partition()), image(2, partition({ leaderEpoch: 6 }))),
    },
    {
      complaint: /one change raised the partition epoch from 7 to 12/,
      steps: committed(image(1, partition()), image(2, partition({ isr: [1, 2], partitionEpoch: 12 }))),
    },
  ],
  'metadata/unclean-is-excluded': [
    {
      complaint: /broker 3 restarted empty or damaged and is in isr 1 or elr 3/,
      steps: committed(
        image(4, partition({ isr: [1], elr: [3] })),
        image(5, partition({ isr: [1], elr: [3] }), back('clean', 5)),
        image(6, partition({ isr: [1], elr: [3] }), back('damaged', 6)),
      ),
    },
    {
      complaint: /broker 3 restarted empty or damaged and is in isr 1 or elr 3/,
      // The registration and the next one are committed within one event.
      steps: atOnce(
        image(4, partition({ isr: [1], elr: [3] })),
        image(6, partition({ isr: [1], elr: [3] }), back('clean', 6)),
        [[registration(3, 'damaged')], [registration(3, 'clean')]],
      ),
    },
    {
      complaint: /broker 3 crashed, but registers as cleanly stopped in epoch 5/,
      steps: () => {
        const ghost = new Ghost();
        ghost.afterCrash.add('d3');
        const quorum = [node(11, { image: image(5, partition({ isr: [1, 2] }), back('clean', 5)) })];
        return [
          observation({ ghost, quorum, brokers: [broker(3, [], { brokerEpoch: 3 })] }),
          observation({ ghost, quorum, brokers: [broker(3, [], { brokerEpoch: 5 })] }),
        ];
      },
    },
  ],
  'metadata/reassignment-keeps-copies': [
    {
      complaint: /brokers 4 were added and are already in isr 1,4 or elr/,
      steps: committed(
        image(1, partition()),
        image(2, partition({ replicas: replicas(4, 1, 2, 3), isr: [1, 4], addingReplicas: [4], partitionEpoch: 8 })),
      ),
    },
    {
      complaint: /brokers 2,3 were removed while only isr 1 is in sync/,
      steps: committed(
        image(1, partition({ replicas: replicas(4, 1, 2, 3), addingReplicas: [4], removingReplicas: [2, 3] })),
        image(2, partition({ replicas: replicas(4, 1), isr: [1], partitionEpoch: 8 })),
      ),
    },
    {
      complaint: /isr 1,4 and elr {2}shrank to isr 1/,
      steps: committed(
        image(1, partition({ replicas: replicas(4, 1, 2, 3), isr: [1, 4], addingReplicas: [4] })),
        image(2, partition({ isr: [1], partitionEpoch: 8 })),
      ),
    },
  ],
  'metadata/producer-ids-grow': [
    {
      complaint: /from 2000 back to 1000/,
      steps: committed(
        { ...image(4, partition()), nextProducerId: 2000 },
        { ...image(5, partition()), nextProducerId: 1000 },
      ),
    },
  ],
  'metadata/broker-epochs-are-unique': [
    {
      complaint: /epoch 100 belongs to no run and to 2.i2/,
      steps: committed(
        image(100, partition(), [withoutRun(1), withoutRun(2)]),
        image(101, partition(), [withoutRun(1), brokerState(2, { brokerEpoch: 100 })]),
      ),
    },
    {
      complaint: /epoch 4 belongs to 1.i1 and to 1.other/,
      steps: committed(
        image(4, partition(), [brokerState(1, { brokerEpoch: 4 })]),
        image(5, partition(), [brokerState(1, { brokerEpoch: 4, incarnationId: 'other' })]),
      ),
    },
    {
      complaint: /broker 1 went from epoch 4 back to 3/,
      steps: committed(
        image(4, partition(), [brokerState(1, { brokerEpoch: 4 })]),
        image(5, partition(), [brokerState(1, { brokerEpoch: 3, incarnationId: 'other' })]),
      ),
    },
  ],
};
