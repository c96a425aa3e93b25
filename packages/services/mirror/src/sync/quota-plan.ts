/** Which quotas the target gets. A quota is the link's as long as it has a value that the link has set. */
import type { MirroredQuota } from '@moldau/proto';

export interface QuotaPlan {
  readonly set: readonly MirroredQuota[];
  readonly removed: readonly MirroredQuota[];
  /** The target's quotas that are the link's, before the changes. */
  readonly owned: readonly MirroredQuota[];
  /** Quotas of the source for which somebody has set another value in the target. */
  readonly overridden: readonly MirroredQuota[];
}

export function planQuotas({
  source,
  target,
  recorded,
}: Readonly<Record<'source' | 'target' | 'recorded', readonly MirroredQuota[]>>): QuotaPlan {
  const recordedValues = new Set(recorded.map(quotaText));
  const owned = target.filter((quota) => recordedValues.has(quotaText(quota)));
  const ownedKeys = new Set(owned.map(keyOf));
  const existing = new Map(target.map((quota) => [keyOf(quota), quota.value]));
  const wanted = new Set(source.map(keyOf));
  const differing = source.filter((quota) => existing.get(keyOf(quota)) !== quota.value);
  const isOverridden = (quota: MirroredQuota): boolean => existing.has(keyOf(quota)) && !ownedKeys.has(keyOf(quota));
  return {
    set: differing.filter((quota) => !isOverridden(quota)),
    removed: owned.filter((quota) => !wanted.has(keyOf(quota))),
    owned,
    overridden: differing.filter(isOverridden),
  };
}

/** For example `user "ann" producer_byte_rate=1000`. */
export function quotaText(quota: MirroredQuota): string {
  return `${keyOf(quota)}=${quota.value}`;
}

function keyOf({ entity, key }: MirroredQuota): string {
  const parts = entity.map(({ type, name }) =>
    name === undefined ? `default ${type}` : `${type} ${JSON.stringify(name)}`,
  );
  return `${parts.join(' ')} ${key}`;
}
