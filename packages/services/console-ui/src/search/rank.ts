/** Something that has a name and a page, such as a topic. */
export interface Named {
  readonly name: string;
  readonly href: string;
  /**
   * Whether this is something internal, such as an internal topic. Internal entries rank after all others in the
   * search.
   */
  readonly isInternal?: boolean;
}

export interface Entry extends Named {
  /** What the entry is, such as `Topic`. */
  readonly kind: string;
}

/**
 * Returns the entries that have every word in their name, or as their kind. The best match is the whole name, then the
 * start of the name, then the start of one of its parts, then any other place. Among equals, shorter names come first.
 */
export function rank(entries: readonly Entry[], text: string): Entry[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  return entries
    .map((entry) => ({ entry, cost: words.reduce((sum, word) => sum + costOf(entry, word), 0) }))
    .filter(({ cost }) => cost < Infinity)
    .sort(
      (a, b) =>
        Number(a.entry.isInternal ?? false) - Number(b.entry.isInternal ?? false) ||
        a.cost - b.cost ||
        a.entry.name.length - b.entry.name.length,
    )
    .map(({ entry }) => entry);
}

function costOf({ name, kind }: Entry, word: string): number {
  const lower = name.toLowerCase();
  const at = lower.indexOf(word);
  if (at < 0) return kind.toLowerCase() === word ? 4 : Infinity;
  if (at === 0) return lower === word ? 0 : 1;
  return '-_.:/ '.includes(lower.charAt(at - 1)) ? 2 : 3;
}
