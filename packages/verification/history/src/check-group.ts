/**
 * Checks the guarantees of a consumer group: each record of the log is delivered to some member at least once, in order
 * while the member keeps the partition, and the group continues from its committed offsets.
 *
 * Requires a log from which nothing was deleted, and a group that has read it to its end.
 */
import type { ReadRecord } from './check-history.ts';
import { type Finding, Findings } from './findings.ts';
import { LogIndex } from './log-index.ts';
import { RecordTable } from './record-table.ts';

/** An event that a member saw. Events are in the order in which they happened, over all members. */
export type GroupEvent =
  /** The member reads this partition from now on. */
  | { readonly kind: 'assigned'; readonly member: string; readonly partition: number }
  | (ReadRecord & { readonly kind: 'polled'; readonly member: string })
  /** The group confirmed that it will continue from this offset. */
  | { readonly kind: 'committed'; readonly member: string; readonly partition: number; readonly offset: bigint };

/**
 * - `unseen`: in the log, but delivered to no member
 * - `back`: a member got an offset that is not above its last one
 * - `rewound`: the group continued below its committed offset
 * - `vanished`: delivered to a member, but not in the log, because it was never acknowledged or was lost
 */
export type GroupViolationKind = 'unseen' | 'back' | 'rewound' | 'vanished';

export interface GroupVerdict {
  /** Records delivered to members, including repeated ones. */
  readonly delivered: number;
  /** Records delivered before. A member that dies leaves its uncommitted records to others. */
  readonly repeated: number;
  readonly commits: number;
  readonly counts: Readonly<Record<GroupViolationKind, number>>;
  readonly violations: readonly Finding<GroupViolationKind>[];
}

export function checkGroup(events: Iterable<GroupEvent>, read: Iterable<ReadRecord>): GroupVerdict {
  // The order of the log is judged by checkHistory.
  const log = new LogIndex(read, () => undefined);
  const findings = new Findings<GroupViolationKind>({ unseen: 0, back: 0, rewound: 0, vanished: 0 });
  const seen = new RecordTable<true>();
  const positions = new Positions(findings);
  let delivered = 0;
  let repeated = 0;
  let commits = 0;
  for (const event of events) {
    if (event.kind === 'assigned') positions.assigned(event);
    else if (event.kind === 'committed') {
      commits++;
      positions.committed(event);
    } else {
      const { partition, offset, key, sequence, member } = event;
      delivered++;
      positions.polled(event);
      const place = log.placeOf(key, sequence);
      if (place?.partition !== partition || BigInt(place.offset) !== offset) {
        findings.add(
          'vanished',
          `${member} received ${key}#${sequence} at ${partition}:${offset}, but the log does not have it there`,
        );
      }
      if (seen.get(key, sequence)) repeated++;
      else seen.set(key, sequence, true);
    }
  }
  log.forEach((key, sequence, { partition, offset }) => {
    if (!seen.get(key, sequence))
      findings.add('unseen', `no member received ${key}#${sequence} at ${partition}:${offset}`);
  });
  const { counts, violations } = findings;
  return { delivered, repeated, commits, counts, violations };
}

/** Positions of the members and of the group in each partition. */
class Positions {
  readonly #findings: Findings<GroupViolationKind>;
  /**
   * Positions by member and partition, since the partition was assigned. `begun` is true when a record was delivered
   * since then.
   */
  readonly #members = new Map<string, { last: bigint; committed: bigint; begun: boolean; floor: bigint }>();
  readonly #committed = new Map<number, bigint>();

  constructor(findings: Findings<GroupViolationKind>) {
    this.#findings = findings;
  }

  assigned({ member, partition }: { readonly member: string; readonly partition: number }): void {
    // The member need not know of commits that are confirmed after this.
    const floor = this.#committed.get(partition) ?? -1n;
    this.#members.set(`${partition} ${member}`, { last: -1n, committed: -1n, begun: false, floor });
  }

  polled({ member, partition, offset }: { member: string; partition: number; offset: bigint }): void {
    const at = this.#members.get(`${partition} ${member}`);
    if (!at) {
      this.#findings.add('back', `${member} received ${partition}:${offset}, but the partition was not assigned to it`);
      return;
    }
    if (!at.begun && offset < at.floor) {
      this.#findings.add(
        'rewound',
        `${member} began partition ${partition} at ${offset}, below the committed offset ${at.floor}`,
      );
    }
    if (offset <= at.last) this.#findings.add('back', `${member} received ${partition}:${offset} after ${at.last}`);
    at.begun = true;
    at.last = offset;
  }

  committed({ member, partition, offset }: { member: string; partition: number; offset: bigint }): void {
    const at = this.#members.get(`${partition} ${member}`);
    if (at) {
      if (offset < at.committed) {
        this.#findings.add('rewound', `${member} committed ${partition}:${offset} after ${at.committed}`);
      }
      at.committed = offset;
    }
    // Responses to two members may arrive out of order. The highest offset is the group's position.
    if (offset > (this.#committed.get(partition) ?? -1n)) this.#committed.set(partition, offset);
  }
}
