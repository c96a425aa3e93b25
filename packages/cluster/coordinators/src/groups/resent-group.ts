import { type ClusterImage, topicConfig } from '@moldau/metadata';
import { topicOfResentGroup } from '@moldau/records';

/**
 * Whether the group's offsets mark the resent letters of a topic without a time limit. If they expired, those jobs would
 * count as failed again, and the next resend would repeat them.
 */
export function marksLastingLetters(image: ClusterImage, groupId: string): boolean {
  const topic = topicOfResentGroup(groupId);
  return topic !== undefined && image.topicIds.has(topic) && topicConfig(image, topic).retentionMs < 0;
}
