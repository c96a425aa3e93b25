/** Checks of tiering that concern several configs, or the brokers. Unlike in Kafka, a compacted topic may be tiered. */
import { listValue } from '@moldau/base';
import { integerValue, TIERING } from '@moldau/settings';
import type { ClusterImage } from '../image/cluster-image.ts';

/** The value of `local.retention.*` that stands for the total retention. */
const AS_TOTAL = -2;
const STORE_SETTINGS = 'remote.log.storage.system.enable=true, remote.log.storage.url and remote.log.storage.secrets';

/**
 * Returns why the retention of a tiered topic is not valid, by Kafka's rules.
 *
 * @param isChosen whether a request sets this local retention. Any other may exceed the total: the lower limit applies.
 */
export function localRetentionProblem(
  inForce: (config: string) => string,
  isChosen: (config: string) => boolean,
): string | undefined {
  if (inForce(TIERING) !== 'true') return undefined;
  const deletes = listValue(inForce('cleanup.policy')).includes('delete');
  for (const name of ['retention.bytes', 'retention.ms']) {
    const local = integerValue(inForce(`local.${name}`));
    const total = deletes ? integerValue(inForce(name)) : -1;
    if (local === AS_TOTAL || local === total) continue;
    if (total >= 0 && (local < 0 || local > total) && isChosen(`local.${name}`))
      return `local.${name}=${local} would keep more than ${name}=${total}, which covers disks and bucket. Give 0 to ${total}, or -2 for the same.`;
    if (inForce('remote.log.copy.disable') === 'true')
      return `With remote.log.copy.disable=true the disks keep all new records, so local.${name}=${local} cannot apply. Set it to -2.`;
  }
  return undefined;
}

/** Returns why one broker could not read what another uploads. Fenced brokers count, because they may lead again. */
export function storeMismatch(image: ClusterImage): string | undefined {
  const [first] = image.brokers.values();
  if (first === undefined) return 'no broker has registered yet';
  for (const { brokerId, objectStore } of image.brokers.values()) {
    if (objectStore === undefined) return `broker ${brokerId} has no object store (it needs ${STORE_SETTINGS})`;
    if (objectStore.location !== first.objectStore?.location)
      return `broker ${first.brokerId} uses ${first.objectStore?.location}, but broker ${brokerId} uses ${objectStore.location}`;
  }
  const isShared = sharedSecretId(image, first.objectStore?.secretIds ?? []) !== undefined;
  return isShared ? undefined : 'the brokers have no secret of the object store in common';
}

/** Returns the first of these secrets that every broker with an object store has. */
export function sharedSecretId({ brokers }: ClusterImage, secretIds: readonly number[]): number | undefined {
  const all = [...brokers.values()];
  return secretIds.find((id) => all.every(({ objectStore }) => objectStore?.secretIds.includes(id) !== false));
}
