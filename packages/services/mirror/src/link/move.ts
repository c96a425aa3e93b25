import type { Client } from '@moldau/client';
import { movesAll } from '@moldau/metadata';
import type { MirrorMove } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import type { LinkStore } from './link-store.ts';
import type { MirrorControl } from './mirror-control.ts';

/** What a command or a copier needs to move a failover on. */
export interface Runner extends Omit<Clusters, 'source'> {
  readonly name: string;
  readonly store: LinkStore;
  readonly source: Client | undefined;
  readonly control: MirrorControl;
  readonly note: (text: string) => void;
}

/** How a handover closes its source. Each method can be repeated, and throws MoldauError. */
export interface SourceFence {
  /** Closes what the record asks for. Returns the ends by partition once they are final, and until then why they are not. */
  finalEnds(call: Call): Promise<ReadonlyMap<string, number> | string>;
  /** Aborts the handover, and opens the source. */
  abort(failure: string, call: Call): Promise<void>;
}

/** Returns whether a topic belongs to the move. */
export function topicFilter(move: Pick<MirrorMove, 'topics' | 'groups'> | undefined): (topic: string) => boolean {
  const named = new Set(move?.topics);
  return (topic) => movesAll(move) || named.has(topic);
}
