/**
 * Which quotas or configs of groups the target gets. One is the link's as long as it has a value that the link has set.
 * A value that somebody has set in the target is not, even if it equals the source's.
 */
export interface ValuePlan<Item> {
  readonly set: readonly Item[];
  readonly removed: readonly Item[];
  /** The target's items that are the link's, before the changes. */
  readonly owned: readonly Item[];
  /** Items of the source for which somebody has set another value in the target. */
  readonly overridden: readonly Item[];
}

export function planValues<Item extends { readonly value: string | number }>(
  { source, target, recorded }: Readonly<Record<'source' | 'target' | 'recorded', readonly Item[]>>,
  keyOf: (item: Item) => string,
): ValuePlan<Item> {
  const textOf = (item: Item): string => `${keyOf(item)}=${item.value}`;
  const recordedValues = new Set(recorded.map(textOf));
  const owned = target.filter((item) => recordedValues.has(textOf(item)));
  const ownedKeys = new Set(owned.map(keyOf));
  const existing = new Map(target.map((item) => [keyOf(item), item.value]));
  const wanted = new Set(source.map(keyOf));
  const differing = source.filter((item) => existing.get(keyOf(item)) !== item.value);
  const isOverridden = (item: Item): boolean => existing.has(keyOf(item)) && !ownedKeys.has(keyOf(item));
  return {
    set: differing.filter((item) => !isOverridden(item)),
    removed: owned.filter((item) => !wanted.has(keyOf(item))),
    owned,
    overridden: differing.filter(isOverridden),
  };
}
