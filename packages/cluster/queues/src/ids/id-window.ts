import { concatBytes, type Offset, type Random } from '@moldau/base';
import { KeyDigest } from '@moldau/log';
import type { DuplicateJob, JobIdCheck } from '@moldau/proto';
import { type AcceptedJob, type IdDigest, IdIndex, type IdMemory } from './id-index.ts';
import type { IdRules } from './id-rules.ts';
import type { JobRecord } from './job-records.ts';

/**
 * Time for which ids are kept after their window, to answer a batch that is sent again. Producers give up after two
 * minutes.
 */
const RETRY_MS = 180_000;
/** No name of a group has this byte, which is not UTF-8. */
const BEFORE_KEY = Uint8Array.of(0xff);

type Rules = Pick<IdRules, 'windowMs' | 'keyOf'>;

/** A record of a batch whose id is checked. */
export interface SentJob extends IdDigest {
  readonly offsetDelta: number;
}

/** Decides which jobs of one partition are duplicates. */
export class IdWindow {
  readonly index: IdIndex;
  readonly rules: Rules;
  readonly #ids: KeyDigest;
  readonly #groups: KeyDigest;

  constructor(rules: Rules, memory: IdMemory, random: Random) {
    this.index = new IdIndex(memory);
    this.rules = rules;
    this.#ids = KeyDigest.random(random);
    this.#groups = KeyDigest.random(random);
  }

  /** Returns the time of the oldest jobs that the index must have. */
  keptSinceMs(wallMs: number): number {
    return wallMs - this.rules.windowMs - RETRY_MS;
  }

  /**
   * Hashes the id of a job, and its group with the key that counts. The two hashes have different secrets, so two jobs get
   * the same XOR of them only by chance.
   */
  digest(job: JobRecord): SentJob {
    const { id, group, offsetDelta } = job;
    const key = this.rules.keyOf(job);
    this.#ids.update(id);
    if (key !== undefined) this.#groups.update(concatBytes(group ? [group, BEFORE_KEY, key] : [BEFORE_KEY, key]));
    else if (group === undefined) this.#groups.words.fill(0);
    else this.#groups.update(group);
    return { high: this.#word(0), middle: this.#word(1), low: this.#word(2), offsetDelta };
  }

  /**
   * Returns the jobs of a new batch that are no duplicates, neither of the log's jobs nor of each other.
   *
   * @param freed the offsets of earlier jobs whose ids are free again
   */
  newJobs(jobs: readonly SentJob[], wallMs: number, freed?: ReadonlySet<Offset>): SentJob[] {
    const seen = new Map<number, SentJob>();
    return jobs.filter((job) => {
      let slot = job.low;
      for (let other = seen.get(slot); other !== undefined; other = seen.get(++slot))
        if (other.high === job.high && other.middle === job.middle && other.low === job.low) return false;
      seen.set(slot, job);
      const first = this.index.find(job);
      return first === undefined || wallMs - first.timeMs >= this.rules.windowMs || freed?.has(first.offset) === true;
    });
  }

  /** Enters the new jobs of a batch that was appended at this offset and time. Their room must be reserved. */
  accept(jobs: readonly SentJob[], { offset, timeMs }: AcceptedJob): void {
    for (const job of jobs) this.index.add(job, { offset: offset + job.offsetDelta, timeMs });
  }

  /**
   * Returns the answer for a batch that the log has at this offset; undefined if the offset is unknown. A job was
   * accepted if the index has it at its own offset, so every leader gives every attempt the same answer.
   */
  answer(jobs: readonly SentJob[], baseOffset: Offset): JobIdCheck | undefined {
    if (baseOffset < 0) return undefined;
    const duplicates: DuplicateJob[] = [];
    const unknown: number[] = [];
    for (const job of jobs) {
      const offset = baseOffset + job.offsetDelta;
      const first = this.index.find(job, offset);
      if (first === undefined) unknown.push(job.offsetDelta);
      else if (first.offset < offset) duplicates.push({ index: job.offsetDelta, firstOffset: first.offset });
    }
    return { duplicates, unknown };
  }

  #word(at: number): number {
    return (this.#ids.words[at] ?? 0) ^ (this.#groups.words[at] ?? 0);
  }
}
