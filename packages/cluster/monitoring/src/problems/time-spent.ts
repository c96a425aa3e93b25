/** Puts into words where a consumer's time goes, as its heartbeats report it. */
import type { TimeSpent } from '@moldau/proto';

/**
 * Each part that takes this share of the time gets its advice. The largest alone could mislead: fetches run beside the
 * handler, so a faster handler gains little while its consumer also waits for them.
 */
const ADVISED_SHARE_MIN = 1 / 4;

const PARTS = [
  {
    field: 'handlerMs',
    words: 'in its handler',
    advice: 'make the handler faster, handle more records at a time, or add consumers, up to one for each partition',
  },
  {
    field: 'commitMs',
    words: 'waiting for commits',
    advice: "commit less often, and check the disks and the network of the group's coordinator",
  },
  {
    field: 'fetchMs',
    words: 'waiting for fetches to bring records',
    advice:
      "check the consumer's read quota, its network, its `prefetchBytes`, its processor, which decodes the records, and the load of the brokers",
  },
  {
    field: 'otherMs',
    words: 'paused or rebalancing',
    advice:
      'if it pauses because its own work piles up, as a stream application does, make that work faster or add consumers, and otherwise check why it pauses or rebalances',
  },
] as const;

/** Returns the shares, the largest first, and what to do about them; undefined if no time was reported. */
export function timeSpentWords(
  spent: TimeSpent | undefined,
): { readonly shares: string; readonly advice: string } | undefined {
  const totalMs = PARTS.reduce((sum, { field }) => sum + (spent?.[field] ?? 0), 0);
  if (spent === undefined || totalMs === 0) return undefined;
  const parts = PARTS.map((part) => ({ ...part, share: spent[part.field] / totalMs }))
    .filter(({ share }) => share >= 0.01)
    .sort((left, right) => right.share - left.share);
  return {
    shares: parts
      .map(({ share, words }, index) => `${Math.round(share * 100)}% ${index === 0 ? 'of its time ' : ''}${words}`)
      .join(', '),
    advice: parts.flatMap(({ share, advice }) => (share >= ADVISED_SHARE_MIN ? advice : [])).join('; '),
  };
}
