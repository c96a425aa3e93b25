import { NO_LEADER, type Offset } from '@moldau/base';
import { isInternalTopic, partitionOf } from '@moldau/metadata';
import type { Partition } from '../partitions/partition.ts';
import type { PartitionLeader } from '../partitions/partition-leader.ts';
import type { BrokerParts } from './broker-parts.ts';

interface Promised {
  readonly leader: PartitionLeader;
  /** The leader's promised end when the stop first saw it. Only records of acks=0 follow. */
  readonly end: Offset;
}

/** What a stopping broker has acknowledged without waiting for replicas or disk, and whether that outlives the stop. */
export class PromisedRecords {
  readonly #parts: Pick<BrokerParts, 'replicas' | 'observer' | 'config'>;
  readonly #promised = new Map<Partition, Promised>();

  constructor(parts: Pick<BrokerParts, 'replicas' | 'observer' | 'config'>) {
    this.#parts = parts;
  }

  /** Returns whether the leadership may move now, whomever the controller elects. Notes the leaders that it sees. */
  checkSuccessors(): boolean {
    let areReady = true;
    for (const partition of this.#parts.replicas.partitions()) {
      const { leader, topic, isHandingOver } = partition;
      // This replica may be a successor that is about to lead.
      if (isHandingOver) areReady = false;
      if (leader === undefined || isInternalTopic(topic)) continue;
      const known = this.#promised.get(partition);
      const promised = known?.leader === leader ? known : { leader, end: leader.promisedEnd };
      this.#promised.set(partition, promised);
      areReady &&= partition.successorsHave(promised.end);
    }
    return areReady;
  }

  /** Returns the partitions whose next leader, another replica or this one after a start, lacks acknowledged records. */
  unsaved(): Partition[] {
    const { observer, config } = this.#parts;
    const isUnsaved = ([{ topicId, partition, log }, { leader, end }]: [Partition, Promised]): boolean => {
      const next = partitionOf(observer.image, topicId, partition)?.leader;
      if (next === undefined) return false;
      // Records of earlier leaders above the high watermark may never have been acknowledged.
      const acknowledgedEnd = Math.max(leader.highWatermark, end > leader.epochStart ? end : 0);
      const isOwn = next === NO_LEADER || next === config.nodeId;
      return (isOwn ? log.flushedEnd : leader.knownEndOf(next)) < acknowledgedEnd;
    };
    return [...this.#promised].filter(isUnsaved).map(([partition]) => partition);
  }
}
