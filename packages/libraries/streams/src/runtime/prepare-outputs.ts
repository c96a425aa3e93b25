import type { DeclaredTopic } from '@moldau/client';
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

/** Registers the schemas of the sinks before any task runs, because a task cannot wait. @throws MoldauError */
export async function sinkCodecsOf({ outputs }: Topology, { client }: Settings): Promise<SinkCodecs> {
  const codecs = new Map<DeclaredTopic, Pick<DeclaredTopic, 'key' | 'value'>>();
  for (const topic of outputs) codecs.set(topic, await client.codecsOf(topic));
  return codecs;
}
