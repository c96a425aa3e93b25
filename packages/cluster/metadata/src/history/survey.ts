import { NodeSurvey, type SurveyNodeRequest } from '@moldau/proto';
import type { ClusterImage } from '../image/cluster-image.ts';
import { historyOf } from '../image/history.ts';
import { encodeSnapshot } from '../image/snapshot.ts';
import { isInternalTopic } from '../topic-name.ts';

/** Describes a node's copy of the metadata for a recovery. */
export function surveyOf(image: ClusterImage, request: SurveyNodeRequest, node: Partial<NodeSurvey>): NodeSurvey {
  return NodeSurvey.create({
    history: historyOf(image),
    topicCount: [...image.topics.values()].filter(({ name }) => !isInternalTopic(name)).length,
    brokers: [...image.brokers].map(([nodeId, { grpcAddress }]) => ({ nodeId, address: grpcAddress, directoryId: '' })),
    ...(request.withSnapshot && { snapshot: encodeSnapshot(image) }),
    ...node,
  });
}
