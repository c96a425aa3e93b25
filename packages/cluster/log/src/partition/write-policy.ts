import { isWithin } from '../age-clock.ts';
import type { BlockWrites } from '../segment/segment-store.ts';
import type { HostedLog } from './hosted-log.ts';
import type { LogHost } from './log-host.ts';

interface WritingLog extends Pick<HostedLog, 'config'> {
  readonly host: LogHost;
  readonly takenBytes: number;
}

/** Decides whether a log's segments bypass the page cache, and whether they are recycled. Times are those of the age clock. */
export class WritePolicy {
  #takenAtCheckpoint = 0;
  #busyMs: number | undefined;
  #readMs: number | undefined;

  /** Keeps the next batches in the page cache, because the log is read or is a leader's. */
  expectReaders(nowMs: number): void {
    this.#readMs = nowMs;
  }

  checkpointed({ takenBytes }: WritingLog): void {
    this.#takenAtCheckpoint = takenBytes;
  }

  /** Takes the log for quiet until it is busy again, so that the next checkpoint leaves only batches in its files. */
  settle(log: WritingLog): void {
    this.checkpointed(log);
    this.#busyMs = undefined;
  }

  /** Returns undefined for plain appends: the log is quiet, its directory stops, or compaction will read it. */
  decide({ host, config, takenBytes }: WritingLog, nowMs: number): BlockWrites | undefined {
    const rules = host.directIo;
    if (rules === undefined || config.compaction !== undefined || host.ended() !== undefined) return undefined;
    if (takenBytes - this.#takenAtCheckpoint >= rules.busyBytesMin) this.#busyMs = nowMs;
    if (!isWithin(this.#busyMs, nowMs, rules.quietMs)) return undefined;
    return {
      blockBytes: rules.blockBytes,
      isDirect: !isWithin(this.#readMs, nowMs, rules.quietMs),
      recycleMs: host.mayRecycle ? rules.recycleMs : 0,
    };
  }
}
