import { RecentlyUsed, topicNameProblem } from '@moldau/base';
import type { StuckRecord } from '@moldau/proto';

/** Members whose report is kept. A lost report comes again with the next heartbeat. */
const MEMBERS_MAX = 10_000;

/** The records that members have been handling for long, as their last heartbeats say. Only the diagnosis uses them. */
export class StuckRecords {
  readonly #records = new RecentlyUsed<string, StuckRecord>({ entriesMax: MEMBERS_MAX });

  /** Must be called only for a heartbeat that was accepted. */
  report(groupId: string, memberId: string, record: StuckRecord | undefined): void {
    if (record === undefined || topicNameProblem(record.topic) !== undefined)
      this.#records.delete(keyOf(groupId, memberId));
    else this.#records.set(keyOf(groupId, memberId), record);
  }

  of(groupId: string, memberId: string): StuckRecord | undefined {
    return this.#records.get(keyOf(groupId, memberId));
  }
}

function keyOf(groupId: string, memberId: string): string {
  return `${groupId.length} ${groupId}${memberId}`;
}
