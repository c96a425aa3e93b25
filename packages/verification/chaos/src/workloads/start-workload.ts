import { unreachable } from '@moldau/base';
import type { WorkloadSpec } from '../scenarios/scenario.ts';
import { administer } from './administer.ts';
import { bank } from './bank/bank.ts';
import { group } from './group.ts';
import { mirror } from './mirror.ts';
import { outputTopic, pipeline } from './pipeline/pipeline.ts';
import { produce } from './produce.ts';
import { queue } from './queue.ts';
import type { Workload, WorkloadContext } from './workload.ts';

/** In a compaction workload, one record of a key in this many deletes it. */
const TOMBSTONE_EVERY = 5;

/** Resolves when the clients are working. @throws DevError if a client is not available */
export async function startWorkload(spec: WorkloadSpec, context: WorkloadContext): Promise<Workload> {
  switch (spec.kind) {
    case 'produce':
      return await produce(spec, context);
    case 'compaction':
      return await produce(spec, context, { tombstoneEvery: TOMBSTONE_EVERY });
    case 'group':
      return await group(spec, context);
    case 'queue':
      return await queue(spec, context);
    case 'mirror':
      return await mirror(spec, context);
    case 'stream':
    case 'pipeline':
      return await pipeline(spec, context);
    case 'bank':
      return bank(spec, context);
    case 'admin':
      return administer(spec, context);
    default:
      return unreachable(spec);
  }
}

/** Returns the topics that must exist before the workload starts. `topic` is the name of its first one. */
export function topicsOf({ kind }: WorkloadSpec, topic: string): readonly string[] {
  if (kind === 'admin') return [];
  return kind === 'pipeline' || kind === 'stream' ? [topic, outputTopic(topic)] : [topic];
}

/** Returns the topic configs that a workload needs. */
export function topicConfigs(spec: WorkloadSpec): Readonly<Record<string, string>> {
  if (spec.kind === 'admin') return {};
  const retention = spec.kind === 'compaction' ? 'min.compaction.lag.ms' : 'retention.ms';
  return {
    ...(spec.retentionMs > 0 && { [retention]: String(spec.retentionMs) }),
    ...(spec.segmentBytes > 0 && { 'segment.bytes': String(spec.segmentBytes) }),
    ...(spec.kind === 'compaction' && { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.01' }),
    ...spec.configs,
  };
}
