import { topicConfig } from './configs/topic-config.ts';
import type { ClusterImage } from './image/cluster-image.ts';

/**
 * Whether the group's offsets mark the resent letters of a topic without a time limit. If they expired, those jobs would
 * count as failed again, and the next resend would repeat them.
 */
export function marksLastingLetters(image: ClusterImage, groupId: string): boolean {
  const [, topic] = /^moldau-resent-(.+)$/.exec(groupId) ?? [];
  return topic !== undefined && image.topicIds.has(topic) && topicConfig(image, topic).retentionMs < 0;
}
