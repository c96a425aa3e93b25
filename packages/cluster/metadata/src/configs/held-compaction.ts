import type { ClusterImage } from '../image/cluster-image.ts';
import { topicConfig } from './topic-config.ts';

/**
 * The config with which the conversion of old metadata keeps a compacted topic whole. The first release removed nothing
 * from such a topic, so its owner may rely on the records that later ones replace.
 */
export const HELD_COMPACTION: Readonly<Record<'name' | 'value', string>> = {
  name: 'min.compaction.lag.ms',
  value: String(Number.MAX_SAFE_INTEGER),
};

export function isCompactionHeld(image: ClusterImage, topic: string): boolean {
  const { isCompacted, compactionLagMsMin } = topicConfig(image, topic);
  return isCompacted && compactionLagMsMin === Number(HELD_COMPACTION.value);
}
