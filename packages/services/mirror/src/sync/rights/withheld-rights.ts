import { WithheldRights } from '@moldau/proto';
import type { Call } from '../../cluster/call.ts';
import { someNames } from '../../cluster/some-names.ts';
import type { Entry } from '../../link/link-store.ts';
import type { UndisturbedRound } from '../rounds/undisturbed-round.ts';
import type { SyncProblem, SyncRound } from '../state-sync.ts';

type Kind = 'ACLs' | 'users' | 'members';
type Stored = Pick<SyncRound, 'link' | 'store'>;

export const DELIVERED: Entry<WithheldRights> = { kind: 'delivered-acls', codec: WithheldRights };

/** Stores the keys of the rights that a reversed link must not copy back. */
export async function withhold(
  { link, store }: Stored,
  { kind, keys }: { readonly kind: Kind; readonly keys: readonly string[] },
  call: Call,
): Promise<void> {
  if (keys.length > 0) await store.put(withheldEntry(kind), link.name, { keys }, call);
}

/** Returns the withheld ones among the rights that the target lacks, and releases all others. */
export async function withheldAmong<Right>(
  { link, store, mayChange, put }: SyncRound & Pick<UndisturbedRound, 'put'>,
  of: { readonly kind: Kind; readonly lacking: readonly Right[]; readonly keyOf: (right: Right) => string },
): Promise<Right[]> {
  const stored = new Set(store.get(withheldEntry(of.kind), link.name)?.keys);
  const withheld = of.lacking.filter((right) => stored.has(of.keyOf(right)));
  if (withheld.length < stored.size && (await mayChange()))
    await put(withheldEntry(of.kind), { keys: withheld.map(of.keyOf) });
  return withheld;
}

export async function withholdToo(
  { link, store, put }: UndisturbedRound,
  { kind, keys }: { readonly kind: Kind; readonly keys: readonly string[] },
): Promise<void> {
  const stored = store.get(withheldEntry(kind), link.name)?.keys ?? [];
  const all = new Set([...stored, ...keys]);
  if (all.size > stored.length) await put(withheldEntry(kind), { keys: [...all] });
}

/**
 * Returns the keys of the wide grants that the target has had. Once one of a grant's names has moved, the target may revoke
 * it too. The record of what follows the source cannot show that, because it is written before a grant is created.
 */
export function deliveredGrants({ link, store }: Stored): ReadonlySet<string> {
  return new Set(store.get(DELIVERED, link.name)?.keys);
}

export async function noteDelivered(round: UndisturbedRound, keys: readonly string[]): Promise<void> {
  const stored = deliveredGrants(round);
  const isSame = keys.length === stored.size && keys.every((key) => stored.has(key));
  if (!isSame) await round.put(DELIVERED, { keys });
}

export function withheldProblems(kind: Kind, names: readonly string[]): SyncProblem[] {
  const message = `these ${kind} were removed in this cluster while it was in use, and are not copied back. Remove them in the source too, or create them here again: ${someNames(names)}`;
  return names.length === 0 ? [] : [{ topic: '', message, severity: 'loss' }];
}

export function withheldEntry(kind: Kind): Entry<WithheldRights> {
  return { kind: `withheld-${kind.toLowerCase()}`, codec: WithheldRights };
}
