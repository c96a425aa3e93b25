/** Returns a key that colliding names share. Such names cannot coexist, because metric names replace "." by "_". */
export function topicCollisionKey(name: string): string {
  return name.replaceAll('.', '_');
}

/** The topic that says what the bucket has of each tiered partition. */
export const TIER_STATE_TOPIC = '__tier_state';

/** The topic with the mirrors into a cluster and its takeovers. Only those who manage mirrors have rights on it. */
export const MIRRORS_TOPIC = '__mirrors';

const GROUPS_TOPICS = ['__consumer_offsets', '__share_group_state'];

/** Topics in which brokers store their own state. */
export const INTERNAL_TOPICS: ReadonlySet<string> = new Set([
  ...GROUPS_TOPICS,
  '__transaction_state',
  TIER_STATE_TOPIC,
]);

/**
 * Whether only brokers write to the topic. Its number of partitions determines where they store each key, so it cannot
 * change.
 */
export function isInternalTopic(name: string): boolean {
  return INTERNAL_TOPICS.has(name);
}

/** The topics in which the services store their state, under their default names. */
export const SERVICE_TOPICS: ReadonlySet<string> = new Set([
  MIRRORS_TOPIC,
  '_schemas',
  '_moldau-console-sessions',
  '_moldau-idempotency',
  'moldau-connect-configs',
  'moldau-connect-offsets',
  'moldau-connect-status',
]);

/** Whether the topic has the state of groups or share groups. Of the internal topics, backups have only these. */
export function isGroupsTopic(name: string): boolean {
  return GROUPS_TOPICS.includes(name);
}
