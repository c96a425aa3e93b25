import { listValue } from './properties.ts';

/**
 * What compaction keeps of a key: its `last` record, or its `history`, which is all records since its last tombstone. Both
 * need keys, leave gaps between offsets, and drop tombstones after a time.
 */
export type TopicCompaction = 'none' | 'last' | 'history';

/**
 * Returns how a topic is compacted. `cleanup.policy` alone does not tell: a topic of histories shows `delete`, so that a
 * tool which copies it without `key.index` keeps all its records.
 *
 * @param configOf returns a config in force; undefined if it is unknown
 */
export function topicCompaction(
  configOf: (name: 'key.index' | 'cleanup.policy') => string | null | undefined,
): TopicCompaction {
  const keyIndex = configOf('key.index');
  if (keyIndex === 'last' || keyIndex === 'history') return keyIndex;
  return listValue(configOf('cleanup.policy') ?? '').includes('compact') ? 'last' : 'none';
}
