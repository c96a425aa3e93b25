import type { Clock } from '@moldau/base';
import { QUIET_LOOK_MS, type Suspect } from './lookout.ts';

/** Time after the last record within which a leader that was cut off has been replaced. */
const DRIED_UP_MS = 10_000;
/**
 * Time between looks while a broker answers, and has had no records for long. Over the Kafka protocol each look describes
 * all partitions of the client, so one with very many looks less often.
 */
const IDLE_LOOK_MS_PER_PARTITION = 1.5;
const IDLE_LOOK_MS_MAX = 5_000;

/**
 * Tells when a stream has had no records for so long that its broker may have been replaced. Over gRPC an idle broker
 * is as silent as a frozen one. Over the Kafka protocol it answers fetches without records, and so does a former leader
 * that is cut off from its cluster.
 */
export class StreamSilence {
  readonly #clock: Clock;
  readonly #address: string;
  #heardMs: number;
  #recordsMs: number;

  constructor(clock: Clock, address: string) {
    this.#clock = clock;
    this.#address = address;
    this.#heardMs = clock.nowMs();
    this.#recordsMs = this.#heardMs;
  }

  heard({ hasRecords }: { readonly hasRecords: boolean }): void {
    this.#heardMs = this.#clock.nowMs();
    if (hasRecords) this.#recordsMs = this.#heardMs;
  }

  /** Whether no partition of the stream has had records lately. */
  isQuiet(nowMs: number): boolean {
    return nowMs - this.#recordsMs >= QUIET_LOOK_MS;
  }

  suspect(nowMs: number, metadata: { readonly partitionCount: number }): Suspect | undefined {
    if (!this.isQuiet(nowMs)) return undefined;
    const emptyMs = nowMs - this.#recordsMs;
    const isIdle = emptyMs >= DRIED_UP_MS && nowMs - this.#heardMs < 2 * QUIET_LOOK_MS;
    const idleMs = isIdle ? Math.min(IDLE_LOOK_MS_PER_PARTITION * metadata.partitionCount, IDLE_LOOK_MS_MAX) : 0;
    return { address: this.#address, everyMs: Math.max(idleMs, QUIET_LOOK_MS) };
  }
}
