import { present } from '@moldau/base';
import type { Api, RequestInput, ResponseOf } from '@moldau/kafka-protocol';
import { type PartitionState, topicByName } from '@moldau/metadata';
import { newestImage } from '../checkers/partition-state.ts';
import type { KafkaCluster, TopicPartition } from '../workloads/kafka/kafka-cluster.ts';
import { type KafkaLink, LinkLost } from '../workloads/kafka/kafka-link.ts';
import { kafkaAddress } from '../world/names.ts';
import type { World } from '../world/world.ts';

/** An answer that takes longer is no progress. */
export const PROMPT_MS = 500;

/**
 * The connections of one probe. It asks the leader that the controllers have committed last, and so gets the same
 * answers as by asking all brokers. No search for leaders and no back-off of a client counts against the cluster.
 */
export class ProbeClient {
  readonly world: World;
  readonly cluster: KafkaCluster;
  /** The longest wait for an answer since the probe has set it to 0. */
  slowestMs = 0;
  /** A request is given up after twice this time, with its connection. */
  promptMs: number = PROMPT_MS;

  constructor(world: World, cluster: KafkaCluster) {
    this.world = world;
    this.cluster = cluster;
  }

  /** @throws LinkLost if the partition has no leader */
  link(at: TopicPartition): KafkaLink {
    const { leader } = present(stateOf(this.world, at), 'a probed partition');
    if (leader < 0) throw new LinkLost(`${at.topic}/${at.partition} has no leader`);
    return this.cluster.link(kafkaAddress(leader));
  }

  /** @throws LinkLost */
  ask<A extends Api>(at: TopicPartition, api: A, version: number, request: RequestInput<A>): Promise<ResponseOf<A>> {
    const link = this.link(at);
    const options = { timeoutMs: 2 * this.promptMs, versionMin: version, versionMax: version };
    return this.timed(
      link,
      link.ask(api, () => request, options),
    );
  }

  /** @throws LinkLost */
  async timed<T>(link: KafkaLink, answer: Promise<T>): Promise<T> {
    const startMs = this.world.nowMs;
    const timer = this.cluster.ports.timers.after(2 * this.promptMs, () => link.close());
    try {
      return await answer;
    } finally {
      timer.cancel();
      this.slowestMs = Math.max(this.slowestMs, this.world.nowMs - startMs);
    }
  }
}

/** Returns the partitions of a topic as the newest metadata has them. */
export function statesOf({ watch }: World, topic: string): readonly PartitionState[] {
  const image = newestImage(watch.observation);
  return (image && topicByName(image, topic))?.partitions ?? [];
}

export function stateOf(world: World, { topic, partition }: TopicPartition): PartitionState | undefined {
  return statesOf(world, topic)[partition];
}
