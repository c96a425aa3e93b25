import type { BrokerSummary } from '@moldau/gateway';
import { Badge } from '../parts/badge.tsx';
import { Meter } from '../parts/meter.tsx';
import { NONE } from '../text/format.ts';

export type Directory = NonNullable<BrokerSummary['directories']>[number];

/** Returns the used share of the fullest disk; undefined if no size is known. */
export function fullest(directories: readonly Directory[] | null): number | undefined {
  const shares = (directories ?? []).flatMap(({ total_bytes, usable_bytes }) =>
    total_bytes && usable_bytes !== null ? 1 - usable_bytes / total_bytes : [],
  );
  return shares.length === 0 ? undefined : Math.max(...shares);
}

/** How full the fullest of these disks is. */
export function DiskMeter({ directories }: { readonly directories: readonly Directory[] | null }) {
  if (directories?.some(({ problem }) => problem !== null)) return <Badge tone="bad">Failed</Badge>;
  const share = fullest(directories);
  if (share === undefined) return <>{NONE}</>;
  return <Meter label="Disk used" share={share} tone={share >= 0.9 ? 'bad' : share >= 0.8 ? 'warn' : undefined} />;
}
