import type { PartitionId, TopicId } from '@moldau/base';
import type { Assignment } from './assignment.ts';
import { assignorName, type ClusterTopics } from './group-draft.ts';
import type { ModernGroup, ModernGroupState } from './modern-group.ts';
import type { MemberMetadata } from './modern-records.ts';

interface DescribedPartitions {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partitions: readonly PartitionId[];
}

export interface DescribedMember extends MemberMetadata {
  readonly memberId: string;
  readonly epoch: number;
  readonly assigned: readonly DescribedPartitions[];
  readonly target: readonly DescribedPartitions[];
}

/** A group whose coordinator assigns the partitions, or a share group, as clients and tools see it. */
export interface ModernDescription {
  readonly state: ModernGroupState;
  readonly epoch: number;
  readonly assignor: string;
  readonly members: readonly DescribedMember[];
}

export function describeModern({ type, state, stored }: ModernGroup, topics: ClusterTopics): ModernDescription {
  const named = (assignment: Assignment): DescribedPartitions[] => {
    return [...assignment].flatMap(([topicId, partitions]) => {
      const topicName = topics.nameOf(topicId);
      return topicName === undefined ? [] : [{ topicId, topicName, partitions }];
    });
  };
  return {
    state,
    epoch: stored.epoch,
    assignor: type === 'share' ? 'simple' : assignorName([...stored.members.values()]),
    members: [...stored.members].map(([memberId, metadata]) => {
      const { epoch, assigned } = stored.current(memberId);
      return { ...metadata, memberId, epoch, assigned: named(assigned), target: named(stored.target(memberId)) };
    }),
  };
}
