import { bytesEqual, DiskError, isMissing, isShortage, type Offset, present } from '@moldau/base';
import { dueRuns, merge } from './merge.ts';
import type { RecentEntries } from './recent-entries.ts';
import { Run, type RunPorts } from './run.ts';
import { parseRunName, type Span } from './run-format.ts';
import { writeRun } from './run-writer.ts';

/** Ends a merge whose runs are no longer wanted. */
class Cancelled extends Error {}

/**
 * The runs of one replica: the part of its index that is on disk. They follow one another without a gap. A write that
 * finds them changed when it ends has no effect. All asynchronous methods may throw a DiskError.
 */
export class RunSet {
  /** Oldest first. The array is replaced and never changed, so a search can keep it. */
  runs: readonly Run[] = [];
  readonly #ports: RunPorts;
  /** Changes when the log moves to another disk. */
  readonly #folder: () => string;
  /** Runs that are replaced or wrong, but still have their files. */
  #obsolete: Run[] = [];
  /** For each run, the number of searches that may still read it. */
  readonly #searches = new Map<Run, number>();
  #isClosed = false;

  constructor(ports: RunPorts, folder: () => string) {
    this.#ports = ports;
    this.#folder = folder;
  }

  get isAtRest(): boolean {
    return this.#obsolete.length === 0 && !this.runs.some(({ isOpen }) => isOpen) && this.due.length === 0;
  }

  /** The runs that are due for a merge. One moves all of them to the disk of their log. */
  get due(): readonly Run[] {
    return this.runs.some(({ folder }) => folder !== this.#folder()) ? this.runs : dueRuns(this.runs);
  }

  /** Takes the longest chain of runs that fit the log, from its start on, and removes all other files. */
  async load(startOffset: Offset, fits: (span: Span) => boolean): Promise<void> {
    const { disk } = this.#ports;
    const folder = this.#folder();
    const entries = await disk.list(folder).catch((error: unknown) => {
      if (isMissing(error)) return [];
      throw error;
    });
    const ranges = entries.flatMap(({ name }) => parseRunName(name) ?? []);
    const runs: Run[] = [];
    for (const range of ranges.sort((left, right) => left.from - right.from || right.end - left.end)) {
      const last = runs.at(-1);
      if (last === undefined ? range.from > startOffset : range.from !== last.span.end) continue;
      const run = await Run.open(this.#ports, folder, range).catch((error: unknown) => {
        if (error instanceof DiskError && !isShortage(error)) return undefined;
        throw error;
      });
      if (run && fits(run.span) && bytesEqual(run.footer.secret, (last ?? run).footer.secret)) runs.push(run);
    }
    for (const { name } of entries)
      if (!runs.some(({ path }) => path === `${folder}/${name}`)) await disk.removeFile(`${folder}/${name}`);
    this.runs = runs;
  }

  /** Calls `search` with the current runs, whose files stay until it has ended. */
  async search<T>(search: (runs: readonly Run[]) => Promise<T>): Promise<T> {
    const { runs } = this;
    for (const run of runs) this.#searches.set(run, (this.#searches.get(run) ?? 0) + 1);
    try {
      return await search(runs);
    } finally {
      for (const run of runs) {
        const count = present(this.#searches.get(run), 'a search') - 1;
        if (count > 0) this.#searches.set(run, count);
        else this.#searches.delete(run);
      }
    }
  }

  /** Gives up the runs from the first one that is not wanted. */
  keepWhile(isWanted: (run: Run) => boolean): void {
    const first = this.runs.findIndex((run) => !isWanted(run));
    if (first < 0) return;
    this.#obsolete.push(...this.runs.slice(first));
    this.runs = this.runs.slice(0, first);
  }

  /** Writes entries as the next run. `take` is asked at the end whether they still follow the last one. */
  async add(entries: RecentEntries, of: { span: Span; secret: Uint8Array }, take: () => boolean): Promise<void> {
    const run = await writeRun(this.#ports, { ...of, folder: this.#folder() }, async (writer) => {
      const { words, positions } = entries.sorted();
      for (const at of positions) {
        writer.add(words, at);
        if (writer.isFull) await writer.write();
      }
    });
    if (take()) this.runs = [...this.runs, run];
    else this.#obsolete.push(run);
  }

  /** Replaces the runs that are due with one. */
  async mergeDue({ keepsHistories }: { readonly keepsHistories: boolean }): Promise<void> {
    const sources = this.due;
    const [first, last] = [present(sources[0], 'a run'), present(sources.at(-1), 'a run')];
    const isWanted = (): boolean => !this.#isClosed && this.runs.includes(last);
    const check = (): void => {
      if (!isWanted()) throw new Cancelled();
    };
    const rules = { keepsHistories, isOldest: first === this.runs[0], check };
    const of = { folder: this.#folder(), span: { ...last.span, from: first.span.from }, secret: first.footer.secret };
    try {
      const merged = await writeRun(this.#ports, of, (writer) => merge(this.#ports, sources, writer, rules));
      await this.#ports.disk.syncDirectory(of.folder);
      const isTaken = isWanted();
      this.#obsolete.push(...(isTaken ? sources : [merged]));
      if (isTaken)
        this.runs = this.runs.flatMap((run) => (run === first ? [merged] : sources.includes(run) ? [] : run));
    } catch (error) {
      if (!(error instanceof Cancelled) && isWanted()) throw error;
    }
  }

  /** Closes the files that nobody reads, and removes the obsolete ones. */
  async rest(): Promise<void> {
    for (const run of this.runs) await run.rest();
    const leaving = this.#obsolete.filter((run) => !this.#searches.has(run));
    this.#obsolete = this.#obsolete.filter((run) => !leaving.includes(run));
    for (const run of leaving) {
      await run.rest();
      await this.#ports.disk.removeFile(run.path);
    }
  }

  /** Ends a running merge. */
  stop(): void {
    this.#isClosed = true;
  }
}
