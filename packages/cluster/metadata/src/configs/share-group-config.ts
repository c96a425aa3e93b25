import { present, topicNameProblem } from '@moldau/base';
import { integerValue, KEY_INDEX_CONFIG } from '@moldau/settings';
import { type ClusterImage, configResourceKey } from '../image/cluster-image.ts';
import { clusterConfigValue, groupConfigValue, topicConfigValue } from './resolve.ts';

const OFFSET_RESET = 'share.auto.offset.reset';
const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';
/** The durations of Java's `Duration.parse` without signs: days, hours, minutes and seconds, at least one of them. */
const BY_DURATION =
  /^by_duration:P(?=.)(?:(\d{1,9})D)?(?:T(?=.)(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,12}(?:[.,]\d{0,9})?)S)?)?$/i;

/** Configs of a share group in force, typed. */
export interface ShareGroupConfig {
  readonly lockMs: number;
  readonly deliveriesMax: number;
  readonly locksMax: number;
  readonly offsetReset: 'latest' | 'earliest' | { readonly agoMs: number };
  /** Whether the group sets `offsetReset` itself. */
  readonly hasOwnOffsetReset: boolean;
  readonly allowsRenewals: boolean;
  readonly isCommittedOnly: boolean;
  /** Empty: none. */
  readonly deadLetterTopic: string;
  readonly copiesDeadLetters: boolean;
  readonly isOrderedByKey: boolean;
  readonly isPaused: boolean;
  /** Maximum number of deliveries from one topic within `rateWindowMs`; 0: no limit. */
  readonly rateLimit: number;
  readonly rateWindowMs: number;
}

/** Returns the configs in force of a share group. For an unknown group these are the defaults in force. */
export function shareGroupConfig(image: ClusterImage, groupId: string): ShareGroupConfig {
  const value = (name: string): string => groupConfigValue(image, groupId, name);
  return {
    lockMs: integerValue(value('share.record.lock.duration.ms')),
    deliveriesMax: integerValue(value('share.delivery.count.limit')),
    locksMax: integerValue(value('share.partition.max.record.locks')),
    offsetReset: present(offsetResetOf(value(OFFSET_RESET)), `a valid ${OFFSET_RESET}`),
    hasOwnOffsetReset:
      image.configs.get(configResourceKey({ type: 'group', name: groupId }))?.values.has(OFFSET_RESET) === true,
    allowsRenewals: value('share.renew.acknowledge.enable') === 'true',
    isCommittedOnly: value('share.isolation.level') === 'read_committed',
    deadLetterTopic: value(DEAD_LETTER_TOPIC),
    copiesDeadLetters: value('errors.deadletterqueue.copy.record.enable') === 'true',
    isOrderedByKey: value('share.order') === 'key',
    isPaused: value('share.paused') === 'true',
    rateLimit: integerValue(value('share.rate.limit')),
    rateWindowMs: integerValue(value('share.rate.window.ms')),
  };
}

/** Returns the times that are set on a group whose coordinator assigns the partitions; undefined where none is. */
export function ownGroupTimes(
  image: ClusterImage,
  groupId: string,
  type: 'consumer' | 'share',
): { readonly sessionTimeoutMs: number | undefined; readonly heartbeatIntervalMs: number | undefined } {
  const own = image.configs.get(configResourceKey({ type: 'group', name: groupId }))?.values;
  const time = (name: string): number | undefined => {
    const value = own?.get(`${type}.${name}`);
    return value === undefined ? undefined : integerValue(value);
  };
  return { sessionTimeoutMs: time('session.timeout.ms'), heartbeatIntervalMs: time('heartbeat.interval.ms') };
}

/** Returns why a group cannot get a value that has the type of its config; undefined when it can. */
export function groupConfigProblem({
  name,
  value,
}: {
  readonly name: string;
  readonly value?: string | undefined;
}): string | undefined {
  if (value === undefined) return undefined;
  const invalid = `${name}=${JSON.stringify(value)} is not valid.`;
  if (name === DEAD_LETTER_TOPIC && value !== '') {
    const problem = value.startsWith('__') ? 'It begins with "__". Choose another topic.' : topicNameProblem(value);
    return problem && `${invalid} ${problem}`;
  }
  const reset = name === OFFSET_RESET ? offsetResetOf(value) : 'latest';
  if (reset === undefined) return `${invalid} Give latest, earliest, or a duration as in by_duration:P1DT12H.`;
  return undefined;
}

function offsetResetOf(value: string): ShareGroupConfig['offsetReset'] | undefined {
  if (value === 'latest' || value === 'earliest') return value;
  const parts = BY_DURATION.exec(value);
  if (parts === null) return undefined;
  const [, days = '0', hours = '0', minutes = '0', seconds = '0'] = parts;
  const wholeMinutes = (Number(days) * 24 + Number(hours)) * 60 + Number(minutes);
  return { agoMs: wholeMinutes * 60_000 + Math.floor(Number(seconds.replace(',', '.')) * 1000) };
}

/** Returns why a topic cannot take dead letters, or undefined when it can. It need not exist. */
export function deadLetterTopicProblem(image: ClusterImage, topic: string, exists: boolean): string | undefined {
  const prefix = clusterConfigValue(image, 'errors.deadletterqueue.topic.name.prefix');
  if (topic.startsWith('__')) return 'its name begins with "__"';
  if (!topic.startsWith(prefix)) {
    return `its name does not begin with "${prefix}" (errors.deadletterqueue.topic.name.prefix)`;
  }
  if (topicConfigValue(image, topic, KEY_INDEX_CONFIG.name) !== 'none')
    return 'it has key.index, and dead letters would change its keys';
  if (!exists || topicConfigValue(image, topic, 'errors.deadletterqueue.group.enable') === 'true') return undefined;
  return 'it does not have errors.deadletterqueue.group.enable=true';
}

/** Whether a missing dead-letter topic is created. */
export function createsDeadLetterTopics(image: ClusterImage): boolean {
  return clusterConfigValue(image, 'errors.deadletterqueue.auto.create.topics.enable') === 'true';
}
