import { enforce, type PartitionId, RequestError } from '@moldau/base';
import { OFFSETS_TOPIC, partitionForKey } from '@moldau/coordinators';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import type { SubjectFilter } from '@moldau/proto';
import type { Access } from '../broker-view.ts';

/** The part of the cluster that a client asks about, limited to what the client may see. */
export class Subject {
  readonly filter: SubjectFilter;
  readonly access: Access;
  /**
   * If the client asks about a group: the partition of the offsets topic that stores the group. That partition's leader
   * is the group's coordinator.
   */
  readonly #ofGroup: PartitionId | undefined;

  /** @throws RequestError when the filter is invalid, or names something that the client may not describe */
  constructor(image: ClusterImage, access: Access, given: SubjectFilter | undefined) {
    const filter = given ?? { topic: undefined, partition: undefined, groupId: undefined, nodeId: undefined };
    const { topic, partition, groupId } = filter;
    if (partition !== undefined && topic === undefined)
      throw new RequestError('INVALID_REQUEST', 'the filter has a partition but no topic: name the topic too');
    if (topic !== undefined) enforce(access.rejection('describeTopic', topic));
    if (groupId !== undefined) enforce(access.rejection('describeGroup', groupId));
    const count = topicByName(image, OFFSETS_TOPIC)?.partitions.length;
    this.filter = filter;
    this.access = access;
    this.#ofGroup = groupId === undefined || count === undefined ? undefined : partitionForKey(groupId, count);
  }

  /** Whether the filter names no topic and no group, and so includes what is only about brokers and controllers. */
  get includesNodes(): boolean {
    return this.filter.topic === undefined && this.filter.groupId === undefined;
  }

  includesNode(nodeIds: readonly number[]): boolean {
    return this.filter.nodeId === undefined || nodeIds.includes(this.filter.nodeId);
  }

  includesTopic(name: string): boolean {
    const { topic = name, groupId } = this.filter;
    return (
      topic === name && (groupId === undefined || name === OFFSETS_TOPIC) && this.access.allows('describeTopic', name)
    );
  }

  includesPartition(number: PartitionId): boolean {
    const { partition = number, groupId } = this.filter;
    return partition === number && (groupId === undefined || number === this.#ofGroup);
  }
}
