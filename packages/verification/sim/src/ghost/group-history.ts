import type { ModernEvent } from './modern-events.ts';

/** `topic/partition`, of topics that are never deleted. */
type GroupPartition = string;

/** The member that asks, and the generation that it believes to be in. */
interface GroupMemberName {
  readonly group: string;
  readonly memberId: string;
  /** `group.instance.id` of a static member; null for a dynamic one. */
  readonly instanceId: string | null;
  readonly generation: number;
}

/** What group members did and were told, from their point of view. */
export type GroupEvent =
  | ModernEvent
  /** A group leader received the members of the generation. */
  | {
      readonly kind: 'began';
      readonly group: string;
      readonly generation: number;
      readonly memberIds: readonly string[];
    }
  /** A member received its assignment. `asked` is the number of events at the time of its request. */
  | (GroupMemberName & {
      readonly kind: 'assigned';
      readonly asked: number;
      readonly partitions: readonly GroupPartition[];
    })
  /** A member has released these partitions, and knows it. */
  | {
      readonly kind: 'let-go';
      readonly group: string;
      readonly memberId: string;
      readonly partitions: readonly GroupPartition[];
    }
  /** A member sent a commit. The commit's metadata holds its id. */
  | (GroupMemberName & {
      readonly kind: 'commit';
      readonly commitId: string;
      readonly partition: GroupPartition;
      readonly offset: number;
    })
  /** A commit was answered. `refused` means that it has no effect, now or later. */
  | { readonly kind: 'committed'; readonly commitId: string; readonly outcome: 'kept' | 'refused' | 'unknown' }
  /** A member fetched a committed offset. An empty `commitId` means that there was none. */
  | {
      readonly kind: 'fetched';
      readonly group: string;
      readonly partition: GroupPartition;
      readonly asked: number;
      readonly commitId: string;
    };

/** All events of consumer groups, in true order. */
export class GroupHistory {
  readonly events: GroupEvent[] = [];

  /** Number of events so far: the index of the next one. */
  get now(): number {
    return this.events.length;
  }
}

/** Returns a function that gives each event once over repeated calls. */
export function groupEvents(): (history: GroupHistory) => Iterable<readonly [index: number, event: GroupEvent]> {
  let next = 0;
  return ({ events }) => {
    const first = next;
    next = events.length;
    return first === next ? [] : events.slice(first).map((event, index) => [first + index, event] as const);
  };
}

/** A group without members. Its offsets are not those of records. */
export const LONE_GROUP = 'alone';
