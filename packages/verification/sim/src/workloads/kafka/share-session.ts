import { type ErrorCode, errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { type RequestInput, type ResponseOf, shareAcknowledge, shareFetch } from '@moldau/kafka-protocol';
import type { SharedRecord } from '../../ghost/modern-events.ts';
import type { KafkaLink } from './kafka-link.ts';

const BYTES_MAX = 1_000_000;
const FIRST_EPOCH = 0;
const LAST_EPOCH = -1;
/** Longer than a broker waits until an acknowledgement is stored. */
const TIMEOUT_MS = 17_000;
/** First version that can limit the number of records exactly (KIP-1206). */
const EXACT_FROM = 2;
/** Errors after which the client starts a new session. */
const SESSION_CODES: readonly ErrorCode[] = ['SHARE_SESSION_NOT_FOUND', 'INVALID_SHARE_SESSION_EPOCH'];

/** Numbers of the protocol. */
const ACKNOWLEDGE_TYPES = { accept: 1, release: 2, reject: 3 } as const;
export type AcknowledgeType = keyof typeof ACKNOWLEDGE_TYPES;

export interface SharedPartition {
  readonly topicId: string;
  readonly partition: number;
}

/** What a member does with the records of a partition. */
export interface Acknowledgements extends SharedPartition {
  readonly records: readonly (SharedRecord & { readonly type: AcknowledgeType })[];
}

type Topics = RequestInput<typeof shareFetch>['topics'];
type FetchedPartition = ResponseOf<typeof shareFetch>['responses'][number]['partitions'][number];

export interface SharedFetch extends SharedPartition {
  readonly told: FetchedPartition;
}

/** The share session of one member on one connection. */
export class ShareSession {
  readonly #link: KafkaLink;
  readonly #who: { readonly groupId: string; readonly memberId: string };
  #known: readonly SharedPartition[] = [];
  #epoch = FIRST_EPOCH;

  constructor(link: KafkaLink, who: { readonly groupId: string; readonly memberId: string }) {
    this.#link = link;
    this.#who = who;
  }

  /** Whether the next request may carry acknowledgements. */
  get isOpen(): boolean {
    return this.#epoch !== FIRST_EPOCH;
  }

  /** @throws LinkLost */
  async fetch(
    wanted: readonly SharedPartition[],
    acknowledged: readonly Acknowledgements[],
    of: { readonly waitMs: number; readonly recordsMax: number; readonly isExact: boolean },
  ): Promise<readonly SharedFetch[]> {
    const added = wanted.filter((each) => !this.#known.some((known) => isSame(known, each)));
    const forgotten = this.#known.filter((known) => !wanted.some((each) => isSame(known, each)));
    const response = await this.#link.ask(
      shareFetch,
      (version) => ({
        ...this.#who,
        shareSessionEpoch: this.#epoch,
        maxWaitMs: of.waitMs,
        minBytes: 1,
        maxBytes: BYTES_MAX,
        maxRecords: of.recordsMax,
        batchSize: of.recordsMax,
        ...(version >= EXACT_FROM && { shareAcquireMode: of.isExact ? 1 : 0 }),
        topics: [...topicsOf(acknowledged), ...topicsOf(added.map((each) => ({ ...each, records: [] })))],
        forgottenTopicsData: forgotten.map(({ topicId, partition }) => ({ topicId, partitions: [partition] })),
      }),
      { timeoutMs: TIMEOUT_MS },
    );
    if (!this.#follow(response.errorCode, 'ShareFetch')) return [];
    this.#known = wanted;
    return response.responses.flatMap(({ topicId, partitions }) =>
      partitions.map((told) => ({ topicId, partition: told.partitionIndex, told })),
    );
  }

  /** Returns the error code of each partition; undefined if the session had ended. @throws LinkLost */
  async acknowledge(
    acknowledged: readonly Acknowledgements[],
  ): Promise<readonly (SharedPartition & { readonly errorCode: number })[] | undefined> {
    const response = await this.#link.ask(
      shareAcknowledge,
      () => ({ ...this.#who, shareSessionEpoch: this.#epoch, topics: topicsOf(acknowledged) }),
      { timeoutMs: TIMEOUT_MS },
    );
    if (!this.#follow(response.errorCode, 'ShareAcknowledge')) return undefined;
    return response.responses.flatMap(({ topicId, partitions }) =>
      partitions.map(({ partitionIndex, errorCode }) => ({ topicId, partition: partitionIndex, errorCode })),
    );
  }

  /** Ends the session, so that its records are available for others. @throws LinkLost */
  async end(): Promise<void> {
    if (!this.isOpen || this.#link.isLost) return;
    this.#epoch = LAST_EPOCH;
    await this.acknowledge([]);
  }

  #follow(errorCode: number, name: string): boolean {
    if (errorCode === NO_ERROR) {
      this.#epoch++;
      return true;
    }
    const code = errorCodeFromNumber(errorCode);
    if (!SESSION_CODES.includes(code)) throw new Error(`unexpected ${name} error ${code}`);
    this.#epoch = FIRST_EPOCH;
    this.#known = [];
    return false;
  }
}

function topicsOf(acknowledged: readonly Acknowledgements[]): Topics {
  return acknowledged.map(({ topicId, partition, records }) => ({
    topicId,
    partitions: [
      {
        partitionIndex: partition,
        acknowledgementBatches: records.map(({ offset, type }) => ({
          firstOffset: offset,
          lastOffset: offset,
          acknowledgeTypes: [ACKNOWLEDGE_TYPES[type]],
        })),
      },
    ],
  }));
}

export function isSame(left: SharedPartition, right: SharedPartition): boolean {
  return left.topicId === right.topicId && left.partition === right.partition;
}
