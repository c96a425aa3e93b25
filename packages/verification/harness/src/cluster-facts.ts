import { type Client, MoldauError, type NewTopicSpec } from '@moldau/client';

/** One partition in the cluster's metadata. */
export interface PartitionFacts {
  readonly partition: number;
  /** -1 if there is none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** Creates the topic if it does not exist. */
export async function ensureTopic(client: Client, topic: NewTopicSpec): Promise<void> {
  try {
    await client.admin().createTopics([topic]);
  } catch (error) {
    if (!(error instanceof MoldauError) || error.code !== 'TOPIC_ALREADY_EXISTS') throw error;
  }
}

export async function partitionsOf(client: Client, topic: string, timeoutMs?: number): Promise<PartitionFacts[]> {
  const [described] = await client.admin().describeTopics([topic], { timeoutMs });
  return (described?.partitions ?? []).map(({ partition, leaderId, replicas, isr }) => ({
    partition,
    leader: leaderId,
    replicas,
    isr,
  }));
}

/** Returns the node id of the active controller. */
export async function activeController(client: Client): Promise<number> {
  const { leaderId } = await client.admin().describeQuorum();
  return leaderId;
}
