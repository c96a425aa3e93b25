import type { Clock, DirectoryId, NodeId } from '@moldau/base';
import type { HeartbeatRequest, SpaceReport } from '@moldau/proto';

/** A report is renewed after this time, plus some for each replica in it: after 30 s with 100,000. */
const RENEW_MS = 5_000;
const RENEW_MS_PER_REPLICA = 0.25;
/** A report that is not renewed counts for this much longer. */
const OVERDUE_MS_MAX = 10_000;

/** What heartbeats tell the active controller about disks and memory. The sizes of replicas are requested only while needed. */
export class SpaceReports {
  isWanted = false;
  /** Rises with each change. */
  version = 0;
  /** How full the fullest disk of each broker is. */
  readonly usedPercents: Map<NodeId, number> = new Map();
  /** Since when this controller hears that each data directory of a broker is full, by the monotonic clock. */
  readonly fullSinceMs: Map<NodeId, ReadonlyMap<DirectoryId, number>> = new Map();
  /** The heap limit of each broker that tells it. */
  readonly heapBytes: Map<NodeId, number> = new Map();
  readonly #clock: Clock;
  readonly #reports = new Map<NodeId, { readonly report: SpaceReport; readonly renewMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  heard({ brokerId, diskUsedPercent, fullDirectoryIds, heapBytes, space: report }: HeartbeatRequest): void {
    this.#heardFull(brokerId, fullDirectoryIds);
    if (heapBytes > 0) this.heapBytes.set(brokerId, heapBytes);
    if (report !== undefined || this.usedPercents.get(brokerId) !== diskUsedPercent) this.version++;
    this.usedPercents.set(brokerId, diskUsedPercent);
    if (report === undefined) return;
    const count = report.directories.flatMap(({ topics }) => topics).reduce((sum, each) => sum + each.bytes.length, 0);
    this.#reports.set(brokerId, { report, renewMs: this.#clock.nowMs() + RENEW_MS + count * RENEW_MS_PER_REPLICA });
  }

  /** Whether the next heartbeat of the broker should carry a report. */
  asks(brokerId: NodeId): boolean {
    const known = this.#reports.get(brokerId);
    return this.isWanted && (known === undefined || known.renewMs <= this.#clock.nowMs());
  }

  /** Returns the reports that still count, and drops the others. */
  current(): ReadonlyMap<NodeId, SpaceReport> {
    for (const [brokerId, { renewMs }] of this.#reports)
      if (renewMs + OVERDUE_MS_MAX < this.#clock.nowMs()) this.#reports.delete(brokerId);
    return new Map([...this.#reports].map(([brokerId, { report }]) => [brokerId, report]));
  }

  #heardFull(brokerId: NodeId, ids: readonly DirectoryId[]): void {
    const before = this.fullSinceMs.get(brokerId);
    if (ids.length === (before?.size ?? 0) && ids.every((id) => before?.has(id))) return;
    this.version++;
    this.fullSinceMs.set(brokerId, new Map(ids.map((id) => [id, before?.get(id) ?? this.#clock.nowMs()])));
  }
}
