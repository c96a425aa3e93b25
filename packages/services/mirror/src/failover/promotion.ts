import type { Client } from '@moldau/client';
import type { MirroredResult } from '@moldau/proto';
import { KEPT_OFFSETS_CONFIG, MIRROR_CONFIGS } from '@moldau/settings';
import { type Call, mapConcurrently } from '../cluster/call.ts';
import { describeInState, promoteMirrored } from '../cluster/mirror-calls.ts';
import { partitionsOf, setConfigs, type Topic } from '../cluster/topics.ts';

// The steps that make a copy writable. Each can be repeated.

/** Closes the topics to copiers and producers. @throws MoldauError */
export function stopTopics(target: Client, topics: readonly Pick<Topic, 'name'>[], call: Call): Promise<void> {
  return setConfigs(target, topics, () => ({ 'mirror.state': 'stopped' }), call);
}

/** Describes the partitions of a stopped topic, once their leaders accept no more batches. @throws MoldauError */
export function finalEnds(target: Client, topic: Topic, call: Call): Promise<MirroredResult[]> {
  return mapConcurrently(partitionsOf(topic), (at) => describeInState(target, at, 'stopped', call));
}

/** Resolves when every leader of a stopped topic accepts producers. @throws MoldauError */
export async function promoteTopic(target: Client, topic: Topic, call: Call): Promise<void> {
  const partitions = partitionsOf(topic);
  await mapConcurrently(partitions, (at) => promoteMirrored(target, at, call));
  await setConfigs(
    target,
    [topic],
    () => Object.fromEntries([...MIRROR_CONFIGS, KEPT_OFFSETS_CONFIG].map(({ name }) => [name, undefined])),
    call,
  );
  await mapConcurrently(partitions, (at) => describeInState(target, at, 'none', call));
}
