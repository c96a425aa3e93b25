import { present, type Timers, yieldToIo } from '@moldau/base';
import type { LogNumber } from '../journal/partition-frames.ts';
import {
  type CheckpointedLog,
  type CheckpointHeader,
  type EncodedLogs,
  encodeLogs,
  joinCheckpoint,
  type SharedRecords,
} from './checkpoint-file.ts';

/**
 * Number of logs, by consecutive log number, that are encoded together as a page. This takes well under a millisecond.
 */
const PAGE_LOGS = 256;

/**
 * The encoded times of segments include the lag of the age clock (the clock of retention) behind the wall clock. When
 * that lag has changed by more than this, all logs are encoded again. The checkpoint records the lag that was used.
 */
const LAG_DRIFT_MS_MAX = 1000;

interface Page {
  readonly logs: Map<LogNumber, CheckpointedLog>;
  /** The encoded entries of the page's logs; undefined when one of them has changed since. */
  encoded: EncodedLogs | undefined;
}

/**
 * The entries of all logs for the next checkpoint file, in groups called pages. The table keeps the encoded bytes of
 * each page, and encodes only the pages that have changed.
 */
export class CheckpointTable {
  readonly #timers: Timers;
  readonly #pages = new Map<number, Page>();
  #lagMs = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  get(number: LogNumber): CheckpointedLog | undefined {
    return this.#pages.get(Math.floor(number / PAGE_LOGS))?.logs.get(number);
  }

  set(log: CheckpointedLog): void {
    this.#pageToChange(log.number).logs.set(log.number, log);
  }

  setShared(number: LogNumber, shared: SharedRecords | undefined): void {
    const { logs } = this.#pageToChange(number);
    const log = present(logs.get(number), 'the checkpointed log of an extent');
    if (log.shared !== shared) logs.set(number, { ...log, shared });
  }

  delete(number: LogNumber): void {
    this.#pageToChange(number).logs.delete(number);
  }

  /**
   * Encodes the checkpoint file, and returns to the event loop after each page of logs that it encodes. The table must
   * not change until this resolves.
   */
  async encode(header: CheckpointHeader, wallMs: number): Promise<Uint8Array> {
    const hasDrifted = Math.abs(wallMs - header.writtenMs - this.#lagMs) > LAG_DRIFT_MS_MAX;
    if (hasDrifted) this.#lagMs = wallMs - header.writtenMs;
    const encoded: EncodedLogs[] = [];
    let encodedCount = 0;
    for (const [index, page] of this.#pages) {
      if (page.logs.size === 0) {
        this.#pages.delete(index);
        continue;
      }
      if (page.encoded === undefined || hasDrifted) {
        if (encodedCount++ > 0) await yieldToIo(this.#timers);
        page.encoded = encodeLogs([...page.logs.values()], this.#lagMs);
      }
      encoded.push(page.encoded);
    }
    return joinCheckpoint(header, encoded, this.#lagMs);
  }

  #pageToChange(number: LogNumber): Page {
    const index = Math.floor(number / PAGE_LOGS);
    const page = this.#pages.get(index) ?? { logs: new Map(), encoded: undefined };
    this.#pages.set(index, page);
    page.encoded = undefined;
    return page;
  }
}
