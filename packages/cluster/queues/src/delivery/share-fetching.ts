import type { Denial, ErrorCode, Timer, Timers } from '@moldau/base';
import type { Access, Turn, TurnTask } from '../broker-view.ts';
import type { LedSharePartition } from './led-share-partition.ts';
import type { DeliveredRecords, RecordsRequest, RecordsWanted } from './records-request.ts';
import { shareDenial } from './share-denial.ts';
import type { SharedPartition } from './share-sessions.ts';

// One ShareFetch request. It asks all its partitions at once and is answered at the end of the turn in which the first
// records arrive, even if they have fewer bytes than the client would wait for: their locks are running already. While it
// waits, it only stands in the queues of its partitions.
//
// The first partition, which rotates, has a head start: the others wait for its read. Otherwise records on the disk would
// never be delivered while another partition has records in memory, or an error.

/** Maximum wait for records, in ms. After it the response is empty, and the client asks again. */
const WAIT_MS_MAX = 60_000;
/**
 * Further wait for records that lack only the lease. A renewal does not cover the next request, so without this wait a
 * slow coordinator would stop all deliveries. No request waits for a renewal that is older than this: its coordinator
 * is unavailable, and the client needs the connection for other partitions.
 */
const LEASE_WAIT_MS_MAX = 3_000;

export interface ShareFetchBounds {
  readonly waitMs: number;
  readonly bytesMax: number;
  readonly recordsMax: number;
  readonly isWholeBatches: boolean;
}

/** One partition of the request, and the records acquired from it. */
export class SharedFetch implements RecordsRequest {
  readonly memberId: string;
  readonly of: SharedPartition;
  readonly led: LedSharePartition | undefined;
  refused: { readonly code: ErrorCode; readonly message: string } | undefined;
  records: DeliveredRecords | undefined;
  readonly #owner: ShareFetching;

  constructor(owner: ShareFetching, memberId: string, of: SharedPartition, led: LedSharePartition | Denial) {
    this.#owner = owner;
    this.memberId = memberId;
    this.of = of;
    this.led = 'code' in led ? undefined : led;
    this.refused = 'code' in led ? led : undefined;
  }

  wants(): RecordsWanted | undefined {
    const denial = this.led && shareDenial(this.#owner.access, this.led.key);
    if (denial === undefined) return this.#owner.wanted();
    this.failed(denial);
    return undefined;
  }

  deliver(records: DeliveredRecords): void {
    this.records = records;
    this.#owner.delivered(records);
  }

  passedOver(): void {
    this.#owner.passedOver();
  }

  failed(rejected: { readonly code: ErrorCode; readonly message: string }): void {
    this.refused = rejected;
    this.#owner.changed();
  }
}

export class ShareFetching implements TurnTask {
  queued = false;
  readonly partitions: readonly SharedFetch[];
  readonly access: Access;
  readonly #ports: { readonly timers: Timers; readonly turn: Turn };
  readonly #bounds: ShareFetchBounds;
  #records = 0;
  #bytes = 0;
  #hasNews = false;
  #isOver = false;
  /** Whether the client's time has passed, and the request waits only for a delivery that has begun. */
  #isOverdue = false;
  #timer: Timer | undefined;
  #done: (() => void) | undefined;
  /** Ends the head start of the first partition; undefined outside of it. */
  #resume: (() => void) | undefined;

  constructor(
    ports: { readonly timers: Timers; readonly turn: Turn },
    { memberId, access }: { readonly memberId: string; readonly access: Access },
    partitions: readonly { readonly of: SharedPartition; readonly led: LedSharePartition | Denial }[],
    bounds: ShareFetchBounds,
  ) {
    this.#ports = ports;
    this.access = access;
    this.#bounds = bounds;
    const all = partitions.map(({ of, led }) => new SharedFetch(this, memberId, of, led));
    // A last attempt comes first, because a response that has other records cannot take it.
    const first = all.find(({ led }) => led?.requests.lastAttempt !== undefined);
    this.partitions = first === undefined ? all : [first, ...all.filter((each) => each !== first)];
    this.#hasNews = this.partitions.some(({ refused }) => refused !== undefined);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Asks the partitions for records. Returns undefined if the response is ready at once, and otherwise a promise that
   * resolves when it is.
   */
  run(): Promise<void> | undefined {
    const [first] = this.partitions;
    if (first?.led === undefined || this.wanted() === undefined) return this.#askOthers();
    first.led.requests.add(first);
    if (!first.led.requests.prepares(first)) return this.#askOthers();
    return new Promise<void>((resume) => {
      this.#resume = resume;
    }).then(() => this.#askOthers());
  }

  passedOver(): void {
    this.#endHeadStart();
    if (this.#isOverdue && !this.partitions.some((each) => each.led?.requests.prepares(each))) this.changed();
  }

  #endHeadStart(): void {
    this.#resume?.();
    this.#resume = undefined;
  }

  #askOthers(): Promise<void> | undefined {
    for (const each of this.partitions.slice(1)) {
      if (this.wanted() === undefined) break;
      each.led?.requests.add(each);
    }
    const { waitMs } = this.#bounds;
    if (this.#isOver || this.#hasNews || this.partitions.length === 0) this.end();
    else if (waitMs <= 0) this.#timeIsUp();
    else this.#timer = this.#ports.timers.after(Math.min(waitMs, WAIT_MS_MAX), () => this.#timeIsUp());
    if (this.#isOver) return undefined;
    return new Promise((resolve) => {
      this.#done = resolve;
    });
  }

  #timeIsUp(): void {
    this.#isOverdue = this.partitions.some((each) => each.led?.requests.awaitsLease(each, LEASE_WAIT_MS_MAX));
    if (this.#isOverdue) this.#timer = this.#ports.timers.after(LEASE_WAIT_MS_MAX, () => this.end());
    else this.end();
  }

  /** Returns what still fits into the response; undefined when nothing does. */
  wanted(): RecordsWanted | undefined {
    const { recordsMax, bytesMax, isWholeBatches } = this.#bounds;
    const [records, bytes] = [recordsMax - this.#records, bytesMax - this.#bytes];
    if (this.#isOver || records <= 0 || bytes <= 0) return undefined;
    return { recordsMax: records, bytesMax: bytes, isWholeBatches };
  }

  delivered({ acquired, bytes }: DeliveredRecords): void {
    for (const { first, end } of acquired) this.#records += end - first;
    this.#bytes += bytes;
    this.changed();
  }

  changed(): void {
    this.#hasNews = true;
    this.#endHeadStart();
    if (this.#done !== undefined) this.#ports.turn.send(this);
  }

  runTurn(): void {
    this.end();
  }

  /** Ends the request. From then on it acquires nothing. */
  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#timer?.cancel();
    for (const each of this.partitions) each.led?.requests.cancel(each);
    this.#endHeadStart();
    this.#done?.();
  }
}
