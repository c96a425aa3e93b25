/**
 * A round lists an item before it sets it in the target. If a forced failover comes in between, the item looks like one that
 * was removed there afterwards. Only the operator can tell the two apart.
 */
import { type Call, type Clusters, failureOf, mapConcurrently } from '../cluster/call.ts';
import { nameLists } from '../cluster/some-names.ts';
import type { Reversal } from '../sync/state-sync.ts';
import { STATE_SYNCS } from '../sync/state-syncs.ts';

/** Names the rights, quotas and configs that the old source loses by following the new one. */
export async function removalWarnings(
  clusters: Clusters,
  of: Pick<Reversal, 'link' | 'oldStore'>,
  call: Call,
): Promise<string[]> {
  const warnings = await mapConcurrently(STATE_SYNCS, async (sync) => {
    try {
      const names = (await sync.removed?.(clusters, of, call)) ?? [];
      return nameLists(names).map(
        (list) =>
          `${sync.name}: the source lacks ${list}, and this cluster will follow it. Unless that is intended, first set them in the source`,
      );
    } catch (error) {
      return [`${sync.name}: it is unknown which the failback removes here: ${failureOf(error, call.signal).message}`];
    }
  });
  return warnings.flat();
}
