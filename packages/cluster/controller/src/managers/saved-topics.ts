import { type ClusterImage, parseSavedTopicName } from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { ORIGINAL_DELETED_CONFIG } from '@moldau/settings';

/**
 * Marks the topics in which mirrors have saved records of topics that are gone. Whoever gets such a name next must not
 * get the records with it.
 */
export function markOrphanedSaves(image: ClusterImage, isGone: (topic: string) => boolean): MetadataRecord[] {
  return [...image.topics.values()].flatMap(({ name: resourceName }) => {
    const saved = parseSavedTopicName(resourceName);
    // Number 0 has no records: it is the template of a topic that a failback creates again.
    if (saved === undefined || saved.number === 0 || !isGone(saved.original) || isGone(resourceName)) return [];
    const value = { resourceType: 'topic', resourceName, name: ORIGINAL_DELETED_CONFIG.name, value: 'true' } as const;
    return [{ record: { kind: 'config', value } }];
  });
}
