/** The admin's calls for the leaders and replicas of partitions. */

import { ApiService } from '@moldau/proto';
import { checkPartitions } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { movingMetadata } from '../../core/cluster/described-metadata.ts';
import { changeCluster } from '../calls/admin-calls.ts';
import type { AdminOptions } from '../calls/admin-options.ts';
import type { OngoingReassignment, PartitionMove } from '../calls/admin-types.ts';
import { checkTopics, expectedTopicOf } from '../calls/expected-state.ts';
import { throwRejected } from '../calls/item-outcomes.ts';
import { describeTopics } from '../topics/topic-admin.ts';

export async function electLeaders(
  source: ClientParts,
  partitions: readonly { readonly topic: string; readonly partition: number }[] | 'all',
  options: AdminOptions & { readonly unclean?: boolean | undefined },
): Promise<void> {
  const unclean = options.unclean ?? false;
  if (partitions === 'all' && unclean) {
    throw new MoldauError('INVALID_ARGUMENT', 'an unclean election can lose records, so it needs a list of partitions');
  }
  const named = partitions === 'all' ? [] : partitions;
  checkPartitions('partitions', named);
  checkTopicNames(named.map(({ topic }) => topic));
  const { outcomes } = await changeCluster(source, ApiService.electLeaders, { partitions: named, unclean }, options);
  throwRejected(
    outcomes.map((_, index) => {
      const { topic, partition } = named[index] ?? {};
      return { name: `${topic ?? ''}/${partition ?? index}`, topic, partition };
    }),
    outcomes,
  );
}

export async function alterPartitionReassignments(
  source: ClientParts,
  moves: readonly PartitionMove[],
  options: AdminOptions & { readonly allowReplicationFactorChange?: boolean | undefined },
): Promise<void> {
  checkPartitions('moves', moves);
  checkTopicNames(moves.map(({ topic }) => topic));
  await checkTopics(source, moves, options);
  const request = {
    reassignments: moves.map(({ topic, partition, replicas, expectedTopicId, expectedReplicas }) => ({
      topic,
      partition,
      replicas: replicas && { brokerIds: replicas },
      expectedTopic: expectedTopicOf(expectedTopicId),
      expectedReplicas: expectedReplicas && { brokerIds: expectedReplicas },
    })),
    allowReplicationFactorChange: options.allowReplicationFactorChange ?? true,
  };
  const { outcomes } = await changeCluster(source, ApiService.alterPartitionReassignments, request, options);
  throwRejected(
    moves.map(({ topic, partition }) => ({ name: `${topic}/${partition}`, topic, partition })),
    outcomes,
  );
}

export async function listPartitionReassignments(
  source: ClientParts,
  topics: readonly string[],
  options: AdminOptions,
): Promise<readonly OngoingReassignment[]> {
  const described = await describeTopics(source, topics, options, movingMetadata);
  return described.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ addingReplicas, removingReplicas }) => addingReplicas.length + removingReplicas.length > 0)
      .map(({ partition, replicas, addingReplicas, removingReplicas }) => ({
        topic: name,
        partition,
        replicas,
        addingReplicas,
        removingReplicas,
      })),
  );
}
