/**
 * The last reports of each instance: one process of a Connect worker, a streams application or a mirror. An instance
 * ends when it says so, or when its reports stop. Its last reports are kept for an hour, or until another instance of
 * the same owner has taken over.
 */
import { getOrCreate } from '@moldau/base';
import type { MergedReport, ReportCopy, SendReportsRequest, WorkReport } from '@moldau/proto';

/**
 * Time without a report after which a process counts as silent. A process reports every 5 s, and may have to try
 * several brokers.
 */
const SILENT_MS = 20_000;
/** Time for which a broker keeps the last reports of a process that has ended. */
const KEPT_MS = 3_600_000;
/**
 * Maximum length of all reports as JSON. That length predicts their size in memory better than their encoded size does.
 */
const TABLE_LENGTH_MAX = 8 * 1024 * 1024;
/** Maximum length of the reports of one principal to which ACLs apply. */
const SHARE_LENGTH_MAX = 2 * 1024 * 1024;
/**
 * The reports of one process count as at least this long toward the size limits. That bounds the number of processes.
 */
const INSTANCE_LENGTH_MIN = 2_048;

/** The latest reports of one process: a Connect worker, or an instance of a streams application or mirror. */
export interface Entry {
  readonly principal: string;
  readonly sent: SendReportsRequest;
  /** When the request arrived, by the monotonic clock. */
  readonly heardMs: number;
  readonly length: number;
}

export class ReportTable {
  readonly #entries = new Map<string, Entry>();
  readonly #shares = new Map<string, number>();
  #length = 0;
  #comparedMs = Number.NEGATIVE_INFINITY;
  #refusedMs = Number.NEGATIVE_INFINITY;

  /**
   * Stores the reports of one process, unless later ones are stored already. Returns false if the reports of running
   * processes leave no room.
   *
   * @param isRestricted whether ACLs apply to the principal, which may then use only a part of the room
   */
  put({ principal, sent, ageMs }: ReportCopy, nowMs: number, isRestricted = false): boolean {
    if (sent === undefined) return true;
    const key = JSON.stringify([principal, sent.instance]);
    if ((this.#entries.get(key)?.sent.sequence ?? -1) >= sent.sequence) return true;
    const length = Math.max(JSON.stringify(sent).length, INSTANCE_LENGTH_MIN);
    const fitsShare = (): boolean => !isRestricted || (this.#shares.get(principal) ?? 0) + length <= SHARE_LENGTH_MAX;
    const fits = (): boolean => fitsShare() && this.#length + length <= TABLE_LENGTH_MAX;
    this.#delete(key);
    for (const [other, each] of this.#entries) {
      if (fits()) break;
      if (this.#hasEnded(each) && (fitsShare() || each.principal === principal)) this.#delete(other);
    }
    if (!fits()) {
      this.#refusedMs = nowMs;
      return false;
    }
    this.#entries.set(key, { principal, sent, heardMs: nowMs - ageMs, length });
    this.#count(principal, length);
    return true;
  }

  isFull(nowMs: number): boolean {
    return nowMs - this.#refusedMs < SILENT_MS;
  }

  /**
   * Whether any process is overdue with its report. The process may have stopped, or this broker may have missed the
   * report.
   */
  hasOverdue(nowMs: number): boolean {
    return [...this.running.values()].some(({ heardMs }) => nowMs - heardMs > SILENT_MS);
  }

  /**
   * Notes that this broker has fetched all reports that the other brokers had at this time. A process counts as silent
   * only if its report was overdue even then.
   */
  compared(atMs: number): void {
    this.#comparedMs = atMs;
  }

  /** Forgets the processes that ended long ago, or whose work another process has taken over. */
  forgetEnded(nowMs: number): void {
    const ownerOf = ({ sent }: Entry): string => `${sent.kind} ${sent.owner}`;
    const latestMs = new Map<string, number>();
    for (const each of this.#entries.values()) {
      // Backdate a process that may have crashed. Processes that crashed together sent their last reports a few seconds
      // apart, and the later one must not count as the successor of the earlier.
      const heardMs = each.sent.isLast ? each.heardMs : each.heardMs - SILENT_MS / 2;
      latestMs.set(ownerOf(each), Math.max(latestMs.get(ownerOf(each)) ?? heardMs, heardMs));
    }
    for (const [key, each] of this.#entries) {
      const isReplaced = (latestMs.get(ownerOf(each)) ?? each.heardMs) > each.heardMs;
      if (nowMs - each.heardMs > KEPT_MS || (isReplaced && this.#hasEnded(each))) this.#delete(key);
    }
  }

  get running(): ReadonlyMap<string, Entry> {
    return new Map([...this.#entries].filter(([, each]) => !this.#hasEnded(each)));
  }

  copies(nowMs: number): ReportCopy[] {
    return [...this.#entries.values()].map(({ principal, sent, heardMs }) => {
      return { principal, sent, ageMs: Math.round(nowMs - heardMs) };
    });
  }

  /**
   * Returns one report for each connector, application and mirror, merged from its instances.
   *
   * @param zeroMs Unix time at which the monotonic clock was 0
   */
  merged(zeroMs: number): MergedReport[] {
    const parts = new Map<string, (Entry & { readonly work: WorkReport })[]>();
    for (const entry of [...this.#entries.values()].sort((left, right) => right.heardMs - left.heardMs)) {
      const { kind, owner, reports } = entry.sent;
      for (const work of reports)
        getOrCreate(parts, JSON.stringify([kind, work.name, owner]), () => []).push({ ...entry, work });
    }
    return [...parts]
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .flatMap(([, all]) => {
        const heard = all.filter((each) => !this.#isSilent(each));
        const counted = heard.length > 0 ? heard : all;
        const works = counted.map(({ work }) => work);
        return counted.slice(0, 1).map(({ sent: { kind, owner }, work, heardMs }) => ({
          kind,
          owner,
          work: { ...work, ...sumOf(works) },
          clientIds: [...new Set(counted.map(({ sent }) => sent.clientId))].sort(),
          heardMs: Math.round(zeroMs + heardMs),
          isSilent: heard.length === 0,
        }));
      });
  }

  #isSilent({ sent, heardMs }: Entry): boolean {
    return !sent.isLast && this.#comparedMs - heardMs > SILENT_MS;
  }

  #hasEnded(entry: Entry): boolean {
    return entry.sent.isLast || this.#isSilent(entry);
  }

  #delete(key: string): void {
    const entry = this.#entries.get(key);
    if (entry !== undefined) this.#count(entry.principal, -entry.length);
    this.#entries.delete(key);
  }

  #count(principal: string, length: number): void {
    const share = (this.#shares.get(principal) ?? 0) + length;
    if (share > 0) this.#shares.set(principal, share);
    else this.#shares.delete(principal);
    this.#length += length;
  }
}

/**
 * Adds up the reports of several instances.
 *
 * @param works the latest first. If a task has moved between instances, the latest report of it counts.
 */
function sumOf(works: readonly WorkReport[]): Partial<WorkReport> {
  const union = (of: (work: WorkReport) => readonly string[]): string[] => [...new Set(works.flatMap(of))].sort();
  const sum = (of: (work: WorkReport) => number): number =>
    works.reduce((all, work) => Math.min(all + of(work), Number.MAX_SAFE_INTEGER), 0);
  const tasks = new Map(works.toReversed().flatMap((work) => work.tasks.map((task) => [task.id, task])));
  return {
    reads: union((work) => work.reads),
    writes: union((work) => work.writes),
    deadLetterTopics: union((work) => work.deadLetterTopics),
    internalTopics: union((work) => work.internalTopics),
    tasks: [...tasks.values()].sort((left, right) => (left.id < right.id ? -1 : 1)),
    isCollecting: sum((work) => Number(work.isCollecting)) > 0,
    recordsIn: sum((work) => work.recordsIn),
    recordsOut: sum((work) => work.recordsOut),
    lateRecords: sum((work) => work.lateRecords),
    deadLetters: sum((work) => work.deadLetters),
  };
}
