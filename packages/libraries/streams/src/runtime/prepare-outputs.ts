import { type Client, type DeclaredTopic, MoldauError } from '@moldau/client';
import type { SinkCodecs } from '../task/task.ts';
import type { Topology } from '../topology/topology.ts';
import type { Settings } from './options.ts';

/** Creates topics as they are declared. @throws MoldauError */
export async function createOutputs(
  topics: readonly DeclaredTopic[],
  { client, replicationFactor }: Settings,
): Promise<void> {
  for (const topic of topics)
    await client.ensureTopic({ ...topic, replicationFactor: topic.replicationFactor ?? replicationFactor });
}

/** Returns a reason for each of these written topics that would refuse the transactions of the application. */
export async function outputsWithoutTransactions(
  written: readonly string[],
  { outputs }: Topology,
  { client, guarantee }: Settings,
): Promise<readonly string[]> {
  if (guarantee !== 'exactly-once') return [];
  const reasons = [...new Set(written)].map(async (topic) => {
    const declared = outputs.find(({ name }) => name === topic)?.configs?.['key.index'];
    if (((await keyIndexOf(client, topic)) ?? declared ?? 'none') === 'none') return [];
    return `topic ${topic} has key.index, and takes no transactions: set guarantee: 'at-least-once', with which a failure may repeat results`;
  });
  return (await Promise.all(reasons)).flat();
}

/** Returns undefined if the topic is missing, or its configs are hidden. To write needs no right to see them. */
async function keyIndexOf(client: Client, name: string): Promise<string | undefined> {
  try {
    const [found] = await client.admin().describeConfigs([{ type: 'topic', name }]);
    return found?.entries.find((entry) => entry.name === 'key.index')?.value ?? 'none';
  } catch (error) {
    if (error instanceof MoldauError && !error.retriable) return undefined;
    throw error;
  }
}

/** Registers the schemas of the sinks before any task runs, because a task cannot wait. @throws MoldauError */
export async function sinkCodecsOf({ outputs }: Topology, { client }: Settings): Promise<SinkCodecs> {
  const codecs = new Map<DeclaredTopic, Pick<DeclaredTopic, 'key' | 'value'>>();
  for (const topic of outputs) codecs.set(topic, await client.codecsOf(topic));
  return codecs;
}
