import type { Clock, NodeId, Offset, PartitionId } from '@moldau/base';
import type { DemotionScope, DomainOf, MirrorPoints, ZoneOf } from '@moldau/metadata';
import type { Turn } from '../turn.ts';
import type { BrokerCounters } from './counters.ts';
import type { DoubtedPositions } from './doubted-positions.ts';
import type { FollowerPaces } from './follower-paces.ts';
import type { Lease } from './lease.ts';
import type { Partition } from './partition.ts';
import type { BrokerView, IsrChange, SlowFollower } from './partition-leader.ts';
import type { PeerSilence } from './peer-silence.ts';

/** Dependencies that all partitions of a broker share. */
export interface PartitionContext {
  readonly nodeId: NodeId;
  readonly clock: Clock;
  readonly turn: Turn;
  readonly lease: Lease;
  readonly doubtedPositions: DoubtedPositions;
  readonly peerSilence: PeerSilence;
  readonly counters: BrokerCounters;
  /** Records events on the timeline. */
  readonly events: { isrChanged(topic: string, partition: PartitionId, change: IsrChange): void };
  /** State of a broker in the applied metadata. */
  readonly broker: (brokerId: NodeId) => BrokerView | undefined;
  /** Zone of a broker in the applied metadata. */
  readonly zoneOf: ZoneOf;
  /** Failure domain of a broker in the applied metadata. */
  readonly domainOf: DomainOf;
  /** The points in the applied metadata. */
  readonly mirrorPoints: () => MirrorPoints;
  readonly demotionOf: (brokerId: NodeId) => DemotionScope;
  /** Whether a heartbeat has told this broker that it is demoted, and its metadata does not show the new leaders yet. */
  readonly missesDemotion: () => boolean;
  /** Whether the disk of this folder has stalled for so long that a demotion would have come by now. */
  readonly isDiskStuck: (folder: string) => boolean;
  readonly lagMsMax: () => number;
  readonly paces: FollowerPaces;
  /** Tells the controller that this replica is damaged. */
  readonly reportDamage: (partition: Partition) => void;
  /** The only partitions that periodic tasks visit. A partition adds itself, and is removed when it is at rest. */
  readonly restless: Set<Partition>;
  /** Called once when a follower begins to leave ISRs for being slow. */
  readonly foundSlow: (follower: SlowFollower) => void;
  /** For a follower: whether it receives the appends of its leader. */
  readonly isFed: (partition: Partition) => boolean;
  /** Whether this broker's own link to another keeps it waiting. */
  readonly isStalling: (brokerId: NodeId) => boolean;
  /** For a follower: whether it is fed, or has asked a leader that has not rejected it. */
  readonly expectsPushes: (partition: Partition) => boolean;
  /** The offset from which the replica's index of keys needs tombstones; Infinity without one. */
  readonly indexNeedsTombstonesFrom: (partition: Partition) => Offset;
  /** Sends the partition's open proposal to the controller. */
  readonly propose: (partition: Partition) => void;
  /** Called when a truncation or reset has ended, or a handover may have, since a change of role may have waited for it. */
  readonly changed: (partition: Partition) => void;
}
