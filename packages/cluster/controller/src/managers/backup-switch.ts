/** `backup.enable` tiers topics by setting their config. So they keep their history when it is switched off. */
import { RequestError } from '@moldau/base';
import {
  backupConfig,
  type ClusterImage,
  isGroupsTopic,
  isTopicConfigSet,
  storeMismatch,
  topicConfigValue,
} from '@moldau/metadata';
import { ConfigChange } from '@moldau/proto';
import { BACKUP, TIERING } from '@moldau/settings';
import { internalTieringProblem } from './tiers.ts';

/** Topics that `backup.enable` tiers at once. With the longest names, their batch fits into a log entry (16 MiB). */
const SWITCHED_TOPICS_MAX = 40_000;

/** Whether a topic, which may be new, is tiered unless it says otherwise. */
export function isTieredForBackups(image: ClusterImage, topic: string, inForce: (config: string) => string): boolean {
  return backupConfig(image).isEnabled && internalTieringProblem(image, topic, inForce) === undefined;
}

/**
 * Returns the changes of topics that follow from those of one resource.
 *
 * @throws RequestError
 */
export function backupChanges(after: ClusterImage, changes: readonly ConfigChange[]): ConfigChange[] {
  const set = (resourceName: string, value?: string): ConfigChange =>
    ConfigChange.create({ resourceType: 'topic', resourceName, name: TIERING, value });
  const tier = (names: readonly string[]): ConfigChange[] =>
    names
      .filter((name) => !isTopicConfigSet(after, name, TIERING))
      .filter((name) => isTieredForBackups(after, name, (config) => topicConfigValue(after, name, config)))
      .map((name) => set(name, 'true'));
  // A tool that replaces all configs of a topic does not know this one.
  if (changes[0]?.resourceType === 'topic') return tier([changes[0].resourceName]);
  if (!changes.some(({ name }) => name === BACKUP)) return [];
  const topics = [...after.topics.values()];
  if (!backupConfig(after).isEnabled) {
    // The disks have all their records, unless a restore is still downloading them.
    return topics
      .filter(
        ({ name, tierId, partitions }) =>
          isGroupsTopic(name) &&
          tierId !== '' &&
          !partitions.some(({ isRecoveringFromBucket }) => isRecoveringFromBucket),
      )
      .map(({ name }) => set(name));
  }
  const mismatch = storeMismatch(after);
  if (mismatch !== undefined)
    throw new RequestError(
      'INVALID_CONFIG',
      `There can be no backups: ${mismatch}. Restart the brokers with the same object store.`,
    );
  const tiered = tier(topics.map(({ name }) => name));
  if (tiered.length <= SWITCHED_TOPICS_MAX) return tiered;
  throw new RequestError(
    'INVALID_CONFIG',
    `${BACKUP} can tier ${SWITCHED_TOPICS_MAX} topics, not ${tiered.length}. First set ${TIERING} on some of them.`,
  );
}
