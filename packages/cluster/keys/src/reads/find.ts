import { type Offset, present } from '@moldau/base';
import type { KeyRead } from '@moldau/proto';
import { parseVersion } from '@moldau/records';
import type { Partition } from '../broker-view.ts';
import type { Digest } from '../indexing/entry.ts';
import type { KeyIndex } from '../indexing/key-index.ts';
import { lastEntries, SEARCHES_MAX } from '../lookups.ts';
import { isOfThisLog } from '../stored-batches.ts';

/** A read that its client may make, of a partition that this broker leads. */
export interface LedRead extends Pick<KeyRead, 'key' | 'isHistory' | 'afterVersion'> {
  readonly partition: Partition;
}

/** What the index says about a read. */
export interface Found {
  /** Of the records to return. */
  readonly offsets: readonly Offset[];
  /** The log must be replicated up to here before the answer is certain. */
  readonly end: Offset;
  readonly hasMore?: boolean;
  readonly isUnknownVersion?: boolean;
}

/** @param pageCount the most records of one history @throws RequestError */
export async function find(index: KeyIndex, reads: readonly LedRead[], pageCount: number): Promise<Found[]> {
  const digests = reads.map(({ key }) => key && index.digestOf(key));
  const ofLast = digests.map((digest, at) => (reads[at]?.isHistory ? undefined : digest));
  const found = (await lastEntries(index, ofLast)).map((entry): Found => {
    return { offsets: entry?.isTombstone === false ? [entry.offset] : [], end: (entry?.offset ?? -1) + 1 };
  });
  const histories = [...reads.entries()].filter(([, { key, isHistory }]) => isHistory && key !== undefined);
  for (let first = 0; first < histories.length; first += SEARCHES_MAX) {
    const searches = histories.slice(first, first + SEARCHES_MAX).map(async ([at, read]) => {
      found[at] = await findPage(index, present(digests[at], 'a digest'), read, pageCount);
    });
    await Promise.all(searches);
  }
  return found;
}

async function findPage(index: KeyIndex, digest: Digest, read: LedRead, pageCount: number): Promise<Found> {
  const after = parseVersion(read.afterVersion);
  // One more entry may be that of the version or a tombstone, and another shows that there are more.
  const entries = await index.history(digest, after?.offset ?? 0, pageCount + 2);
  const [oldest] = entries;
  const end = (entries.at(-1)?.offset ?? -1) + 1;
  if (after && (oldest?.offset !== after.offset || oldest.isTombstone || !isOfThisLog(read.partition, after)))
    return { offsets: [], end, isUnknownVersion: true };
  const later = entries.slice(after !== undefined || oldest?.isTombstone ? 1 : 0);
  return { offsets: later.slice(0, pageCount).map(({ offset }) => offset), end, hasMore: later.length > pageCount };
}
