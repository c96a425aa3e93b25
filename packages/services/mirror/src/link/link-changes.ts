/** Changes the settings of a link. It is written whole, so whoever overwrites another's change writes that again. */
import { MoldauError } from '@moldau/client';
import type { MirrorLink } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import { isWorking } from '../cluster/link-scope.ts';
import type { LinkStore } from './link-store.ts';

/** Each further write means that another command has written at the same moment. */
const WRITES_MAX = 8;

/** @param read the link as of the store's last refresh @throws MoldauError */
export async function storeChange(
  store: LinkStore,
  read: MirrorLink,
  change: Partial<MirrorLink>,
  call: Call,
): Promise<void> {
  const { name, generation } = read;
  // A failover or a failback in between is restored from its record.
  const isAlike = (link: MirrorLink): boolean => isWorking(link) && link.generation === generation;
  const wanted = { ...read, ...change };
  for (let writes = 0; writes < WRITES_MAX; writes++) {
    const others = await store.overwriteLink(wanted, call);
    const stored = store.link(name);
    if (others.length === 0 || ![...others, stored].every(isAlike)) return;
    for (const each of [...others, stored]) Object.assign(wanted, changedFields(read, each));
    Object.assign(wanted, change);
    if (store.isCurrent(wanted)) return;
  }
  const message = `other commands keep changing mirror ${name}, and may have lost their changes: see moldau mirror status`;
  throw new MoldauError('POLICY_VIOLATION', message);
}

function changedFields(before: MirrorLink, after: MirrorLink): Partial<MirrorLink> {
  const old = new Map(Object.entries(before));
  return Object.fromEntries(
    Object.entries(after).filter(([field, value]) => JSON.stringify(value) !== JSON.stringify(old.get(field))),
  );
}
