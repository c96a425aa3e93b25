/**
 * The groups and queues that both clusters have had. Only their positions go when the source lacks them. The mirror's mark
 * alone allows no deletion: a failback also marks the positions that the new source never had. All calls throw MoldauError.
 */
import { MirroredGroups } from '@moldau/proto';
import type { Call, Clusters } from '../../cluster/call.ts';
import type { Entry } from '../../link/link-store.ts';
import { runUndisturbed, type UndisturbedRound } from '../rounds/undisturbed-round.ts';
import type { Reversal, SyncRound } from '../state-sync.ts';

export const KNOWN: Entry<MirroredGroups> = { kind: 'groups', codec: MirroredGroups };
export const KNOWN_QUEUES: Entry<MirroredGroups> = { kind: 'queues', codec: MirroredGroups };

interface KnownChange {
  readonly added: readonly string[];
  /** They are dropped only if the entry still has the version from before the target was read. */
  readonly gone?: { readonly groupIds: ReadonlySet<string>; readonly version: number };
}

export async function changeKnown(
  entry: Entry<MirroredGroups>,
  { clusters, round, call }: { readonly clusters: Clusters; readonly round: SyncRound; readonly call: Call },
  { added, gone }: KnownChange,
): Promise<void> {
  if (added.length + (gone?.groupIds.size ?? 0) === 0) return;
  const change = async ({ link, store, mayChange, put }: UndisturbedRound): Promise<void> => {
    if (!(await mayChange())) return;
    const all = new Set([...(store.get(entry, link.name)?.groupIds ?? []), ...added]);
    if (gone?.version === store.version(entry, link.name)) for (const groupId of gone.groupIds) all.delete(groupId);
    await put(entry, { groupIds: [...all] });
  };
  await runUndisturbed(round, { target: clusters.target, entries: [entry] }, change, call);
}

/** Hands the list of a link to its reversal. */
export async function inheritKnown(
  entry: Entry<MirroredGroups>,
  { link, store, oldStore }: Reversal,
  call: Call,
): Promise<void> {
  const known = oldStore.get(entry, link.name);
  if (known !== undefined) await store.put(entry, link.name, known, call);
}
