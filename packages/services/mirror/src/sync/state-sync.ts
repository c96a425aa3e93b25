import type { FailoverPoint, MirrorDifference, MirrorLink, MirrorProblem } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import type { ConfiguredTopic } from '../cluster/topics.ts';
import type { LinkStore } from '../link/link-store.ts';
import type { AwaitedCommits } from './groups/awaited-commits.ts';

/** Copies one kind of state besides topics, such as ACLs. Every method can be repeated, and throws MoldauError. */
export interface StateSync {
  /** What it copies, for messages: `ACLs`. */
  readonly name: string;
  /** Pause between the rounds of a copier. Without it, only a planned failover has rounds. */
  readonly everyMs?: number;
  /** Makes the target follow the source. An item that fails does not hold up the others. */
  copy(clusters: Clusters, round: SyncRound, call: Call): Promise<SyncProblem[]>;
  /** Lists what the link leaves different, on either side. It changes nothing, and the link may not be stored yet. */
  differences(clusters: Clusters, of: Pick<SyncRound, 'link' | 'store'>, call: Call): Promise<MirrorDifference[]>;
  /** Returns a new or changed link as it is to be stored: without a default for which the user lacks the rights. */
  admit?(clusters: Clusters, link: MirrorLink, call: Call): Promise<MirrorLink>;
  /** Refuses a new or changed link if what the user has `asked` for cannot work. */
  check?(clusters: Clusters, of: { link: MirrorLink; asked: Partial<MirrorLink> }, call: Call): Promise<void>;
  /** Ends the failover of a whole link, planned or forced. The topics are writable, and the source may be gone. */
  finish?(clusters: Omit<Clusters, 'source'>, of: Finished, call: Call): Promise<void>;
  /** Before a failback, names what the old source loses because the new one lacks it. */
  removed?(clusters: Clusters, of: Pick<Reversal, 'link' | 'oldStore'>, call: Call): Promise<string[]>;
  /** In a failback, makes the state of the old source follow the new one. The topics are read-only, and have no tail. */
  reverse?(clusters: Clusters, reversal: Reversal, call: Call): Promise<void>;
}

export interface SyncRound {
  readonly link: MirrorLink;
  readonly store: LinkStore;
  /** The copies that have not moved. Those that have are the failover points of the link. */
  readonly copies: readonly ConfiguredTopic[];
  /** Further copies, which have stopped with an error that is not stored yet. */
  readonly halted?: readonly ConfiguredTopic[];
  /** Is asked before each change. False if the link has changed since, for example by a failover. */
  readonly mayChange: () => Promise<boolean>;
  /** Present in the rounds of a copier, which share it. */
  readonly awaitedCommits?: AwaitedCommits;
  /**
   * Comes between reading the positions of these groups in the source and writing them. Resolves when the consistent point has
   * their results, or with the reason why they must not be written.
   */
  readonly awaitPoint: (groupIds: readonly string[]) => Promise<string | undefined>;
  /** Present in the rounds of a planned failover. */
  readonly handover?: Handover;
}

/** What a planned failover moves. */
interface Handover {
  /** False before the source is closed to producers. True when the copies that move have all records. */
  readonly isFinal: boolean;
  /** Whether only some topics or groups move. */
  readonly isStep: boolean;
  readonly topics: ReadonlySet<string>;
  readonly movesGroup: (groupId: string) => boolean;
}

export interface SyncProblem extends MirrorProblem {
  /**
   * What a planned failover does. `harmless`: it warns. `pending`: it waits, and repeats the round. `loss`: it refuses.
   * With `--accept-loss` it only warns of these two. `unsafe`: it always refuses.
   */
  readonly severity: 'harmless' | 'pending' | 'loss' | 'unsafe';
}

interface Finished extends Pick<SyncRound, 'link' | 'store'> {
  readonly note: (text: string) => void;
}

/** Returns a round for a link that a failback is about to store. A forced failover may come before its first copier. */
export function firstRound({ link, store }: Reversal, call: Call): SyncRound {
  const awaitPoint = () => Promise.resolve('the failback has not ended');
  return { link, store, copies: [], mayChange: () => store.refresh(call).then(() => true), awaitPoint };
}

export interface Reversal {
  /** The reversed link, which is not stored yet, and the store of the old source, which gets it. */
  readonly link: MirrorLink;
  readonly store: LinkStore;
  /** The store of the cluster that took over. */
  readonly oldStore: LinkStore;
  readonly points: readonly FailoverPoint[];
  /** Whether the failback has removed records. */
  readonly hasTail: boolean;
}
