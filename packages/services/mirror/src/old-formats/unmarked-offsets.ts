import type { Client } from '@moldau/client';
import { MarkedOffsets, type MirrorLink } from '@moldau/proto';
import type { Call } from '../cluster/call.ts';
import { claimPositions } from '../cluster/position-calls.ts';
import type { Entry, LinkStore } from '../link/link-store.ts';

const MARKED: Entry<MarkedOffsets> = { kind: 'offsets', codec: MarkedOffsets };

interface Round {
  readonly link: MirrorLink;
  readonly store: LinkStore;
  /** Reads the store again. False if the link has changed. */
  readonly mayChange: () => Promise<boolean>;
}

/**
 * Below level 17 a mirror has committed offsets without its mark, so they would count as those of consumers. Marks them,
 * once for each such link.
 *
 * @throws MoldauError
 */
export async function markOffsets(
  target: Client,
  { link, store, mayChange }: Round,
  copies: readonly { readonly topicId: string }[],
  call: Call,
): Promise<void> {
  const isMarked = (): boolean => link.marksOffsets || store.get(MARKED, link.name) !== undefined;
  if (isMarked() || !(await mayChange()) || isMarked()) return;
  const topics = copies.map(({ topicId }) => ({ topicId, endOffsets: [] }));
  await claimPositions(target, { topics, ofQueues: false, isUpgrade: true }, call);
  await store.put(MARKED, link.name, { isDone: true }, call);
}
