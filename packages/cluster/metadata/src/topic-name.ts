/** Returns a key that colliding names share. Such names cannot coexist, because metric names replace "." by "_". */
export function topicCollisionKey(name: string): string {
  return name.replaceAll('.', '_');
}

/** Topics in which brokers store their own state: `__consumer_offsets`, `__transaction_state` and `__share_group_state`. */
const INTERNAL_TOPICS: ReadonlySet<string> = new Set([
  '__consumer_offsets',
  '__transaction_state',
  '__share_group_state',
]);

/**
 * Whether only brokers write to the topic. Its number of partitions determines where they store each key, so it cannot
 * change.
 */
export function isInternalTopic(name: string): boolean {
  return INTERNAL_TOPICS.has(name);
}
