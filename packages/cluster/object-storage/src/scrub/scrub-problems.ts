import { counted, getOrCreate, type NodeId } from '@moldau/base';
import { aboutBroker, problemOf } from '@moldau/metadata';
import type { ClusterProblem, PointOmission } from '@moldau/proto';
import type { CoordinatorState } from '../coordinator/coordinator-state.ts';
import type { Duty } from '../coordinator/duty.ts';
import { DELETED_TOPIC_ENTRIES } from '../formats/manifest-entries.ts';
import { lossText, type Review } from './damage-review.ts';

/**
 * Returns one problem for each topic that is damaged in a restore point.
 *
 * @param damaged the damaged topics of each point, oldest point first
 */
export function pointProblems(
  nodeId: NodeId,
  damaged: ReadonlyMap<string, readonly PointOmission[]>,
): ClusterProblem[] {
  const byTopic = new Map<string, { readonly id: string; readonly reason: string }[]>();
  for (const [id, topics] of damaged)
    for (const { topic, reason } of topics) getOrCreate(byTopic, topic, () => []).push({ id, reason });
  return [...byTopic].map(([topic, points]) => {
    const count = counted(points.length, 'restore point');
    return problemOf('backup-damaged', {
      summary: topic === '' ? `${count} cannot be read` : `${count} cannot restore all records of topic ${topic}`,
      cause: `the newest of them is ${points.at(-1)?.id}: ${points.at(-1)?.reason}`,
      nextStep:
        'put an earlier version of the object back into the bucket, or use another restore point; later ones are intact unless the topic has the problem storage-damaged',
      ...(topic === ''
        ? aboutBroker(nodeId)
        : { subject: { kind: 'topic', name: topic }, topics: [{ topic, partitions: [] }] }),
    });
  });
}

/** Returns the problems for damage in deleted topics. Damage in existing topics is reported by their leaders. */
export function deletedTopicProblems(state: CoordinatorState, { ofManifests }: Review): ClusterProblem[] {
  const losses = new Map(
    [...ofManifests].flatMap(([{ tierId, partition }, loss]) => (loss ? [[tierId, { partition, loss }] as const] : [])),
  );
  if (losses.size === 0) return [];
  return [...state.entriesOf(DELETED_TOPIC_ENTRIES).values()].flatMap(({ tierId, template }) => {
    const found = losses.get(tierId);
    if (found === undefined || template === undefined) return [];
    return problemOf('backup-damaged', {
      summary: `an undelete cannot bring back all records of the deleted topic ${template.name}`,
      cause: lossText(found, found.loss),
      nextStep:
        'put back an earlier version of the object, or wait until the topic expires, which `moldau topic list --deleted` shows',
      subject: { kind: 'topic', name: template.name },
      topics: [{ topic: template.name, partitions: [] }],
    });
  });
}

export function stoppedProblems(nodeId: NodeId, { failure }: Duty): ClusterProblem[] {
  if (failure === undefined) return [];
  return [
    problemOf('scrub-stopped', {
      summary: `broker ${nodeId} cannot scrub the bucket, so damage there would go unnoticed`,
      cause: failure.error.message,
      nextStep: "check the broker's credentials and network, and that no rule of the bucket archives objects",
      sinceMs: failure.sinceMs,
      ...aboutBroker(nodeId),
    }),
  ];
}
