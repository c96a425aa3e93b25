import { checkText } from '../../base/checks.ts';
import type { PartitionName } from '../../base/partition-name.ts';

/** Offset to commit for a partition. */
export interface OffsetAndMetadata extends PartitionName {
  /** Next offset to read: the offset of the last processed record plus one. */
  readonly offset: bigint;
  /**
   * Text that is stored with the offset; at most `offset.metadata.max.bytes` (4,096 by default) in UTF-8. Default
   * empty.
   */
  readonly metadata?: string;
}

/** Committed offset of a partition. */
export interface CommittedOffset extends PartitionName {
  /** Next offset to read; undefined if nothing is committed. */
  readonly offset: bigint | undefined;
  /** Leader epoch of the record before it (KIP-320); -1 if it was not stored. */
  readonly leaderEpoch: number;
  readonly metadata: string;
}

/** Returns the metadata of a commit. KafkaJS has null for none. @throws MoldauError INVALID_ARGUMENT */
export function checkedMetadata(given: string | undefined): string {
  const metadata = given ?? '';
  checkText('metadata', metadata);
  return metadata;
}
