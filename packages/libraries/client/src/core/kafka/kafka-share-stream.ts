import {
  errorNumber,
  INT32_MAX,
  NO_ERROR,
  present,
  RequestError,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
} from '@moldau/base';
import { type ResponseOf, shareAcknowledge, shareFetch } from '@moldau/kafka-protocol';
import {
  type ShareAcknowledgement,
  SharePush,
  type ShareRequest,
  type ShareResponse,
  type ShareSubscribe,
} from '@moldau/proto';
import type { ClusterFacts } from './calls/cluster-facts.ts';
import { byTopicName, throwRejection } from './calls/kafka-call.ts';
import { KafkaConnection } from './connection/kafka-connection.ts';
import type { KafkaPorts } from './connection/kafka-ports.ts';
import { acknowledgementBatches } from './share-acknowledgements.ts';

/** Maximum time that a broker waits for records. Acknowledgements and renewals wait behind the request. */
const WAIT_MS = 200;
const RESPONSE_TIMEOUT_MS = 30_000;
const RESPONSE_BYTES_MAX = 1024 * 1024;
/** First version that limits the records of a fetch (KIP-1206) and renews locks (KIP-1222). */
const VERSION_MIN = 2;
const RECORD_LIMIT_MODE = 1;
const EPOCH_MAX = INT32_MAX;
const NO_BYTES = new Uint8Array(0);

/** A subscription with the id of its member, which only the Kafka protocol sends. */
export interface MemberSubscribe extends ShareSubscribe {
  readonly memberId: string;
}

type Unsent = ShareAcknowledgement & { readonly of: MemberSubscribe };
type Fetched = ResponseOf<typeof shareFetch>;

/**
 * The share session of one worker at one broker (KIP-932), with its own connection. It sends one request at a time:
 * acknowledgements and fetches in turn. The broker ends the session with the connection, and releases its records.
 */
export class KafkaShareStream implements RpcStream<ShareRequest> {
  readonly #facts: ClusterFacts;
  readonly #events: RpcStreamEvents<ShareResponse>;
  readonly #connection: KafkaConnection;
  /** Open subscriptions by number. */
  readonly #subscriptions = new Map<number, MemberSubscribe>();
  /** Subscriptions with records that are not acknowledged, by number. They may have ended. */
  readonly #holders = new Map<number, { readonly of: MemberSubscribe; records: number }>();
  /** The partitions that the broker has in the session. */
  #session: ReadonlyMap<string, MemberSubscribe> = new Map();
  readonly #acknowledgements: Unsent[] = [];
  /** Correlations of the acknowledgements without an outcome. They are answered here, when no fetch is under way. */
  readonly #roundTrips: number[] = [];
  #epoch = 0;
  /** Number of acquired records, and its limit. */
  #records = 0;
  #recordsMax = 0;
  /** Whether the worker wants one record beside the limit, and to be told when that fetch is over. */
  #isAsked = false;
  #isRunning = false;

  constructor(
    ports: KafkaPorts,
    of: { readonly address: string; readonly clientId: string; readonly facts: ClusterFacts },
    events: RpcStreamEvents<ShareResponse>,
  ) {
    this.#facts = of.facts;
    this.#events = events;
    this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
      onReady: () => events.onReady(),
      onClose: (reason) => events.onClose(reason),
    });
  }

  send(request: Omit<ShareRequest, 'subscribe'> & { readonly subscribe: readonly MemberSubscribe[] }): boolean {
    for (const each of request.subscribe) this.#subscriptions.set(each.subscription, each);
    for (const number of request.unsubscribe) this.#subscriptions.delete(number);
    for (const each of request.acknowledgements) {
      if (each.outcome === 'unspecified') {
        this.#roundTrips.push(each.correlation);
        continue;
      }
      const holder = present(this.#holders.get(each.subscription), 'the subscription of an acquired record');
      if (each.outcome !== 'renew') holder.records -= each.endOffset - each.firstOffset;
      if (holder.records === 0) this.#holders.delete(each.subscription);
      this.#acknowledgements.push({ ...each, of: holder.of });
    }
    this.#recordsMax = request.limit?.records ?? this.#recordsMax;
    this.#isAsked ||= request.take !== undefined;
    if (!this.#isRunning) this.#run().catch((error: unknown) => this.#failed(error));
    return true;
  }

  ready(): boolean {
    return !this.#connection.isClosed;
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  close(reason: RpcCloseReason = { code: 'ended', message: 'closed' }): void {
    this.#connection.destroy(reason);
  }

  get #wantsRecords(): boolean {
    return this.#subscriptions.size > 0 && this.#records < this.#recordsMax;
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#acknowledgements.length > 0 || this.#wantsRecords || this.#isAsked) {
      // Renewals go apart from outcomes: a broker that rejects one rejects all acknowledgements of its partition with it.
      const all = this.#acknowledgements.splice(0);
      for (const isRenewAck of [true, false]) {
        const some = all.filter(({ outcome }) => (outcome === 'renew') === isRenewAck);
        if (some.length > 0) await this.#acknowledge(some, isRenewAck);
      }
      if (this.#isAsked) await this.#fetchOne();
      else if (this.#wantsRecords) await this.#fetch(this.#recordsMax - this.#records);
    }
    this.#isRunning = false;
    const errorCode = errorNumber('INVALID_REQUEST');
    const results = this.#roundTrips.splice(0).map((correlation) => ({ correlation, errorCode }));
    if (results.length > 0) this.#emit({ pushes: [], results });
  }

  async #fetchOne(): Promise<void> {
    this.#isAsked = false;
    if (this.#subscriptions.size > 0) await this.#fetch(1);
    this.#emit({ pushes: [SharePush.create({ offer: 0 })], results: [] });
  }

  async #fetch(maxRecords: number): Promise<void> {
    const open = [...this.#subscriptions.values()];
    const before = this.#session;
    this.#session = new Map(open.map((each) => [keyOf(each), each]));
    const added = open.filter((each) => before.get(keyOf(each)) !== each);
    const forgotten = [...before.values()].filter((each) => !this.#session.has(keyOf(each)));
    const request = {
      ...this.#nextInSession(open[0]),
      maxWaitMs: WAIT_MS,
      minBytes: 1,
      maxBytes: RESPONSE_BYTES_MAX,
      maxRecords,
      batchSize: maxRecords,
      shareAcquireMode: RECORD_LIMIT_MODE,
      topics: byTopicId(added, ({ partition }) => ({ partitionIndex: partition, acknowledgementBatches: [] })),
      forgottenTopicsData: byTopicId(forgotten, ({ partition }) => partition),
    };
    const inVersion = (version: number): typeof request => {
      if (version >= VERSION_MIN) return request;
      const message = `broker ${this.#connection.address} cannot renew the locks of records`;
      throw new RequestError('UNSUPPORTED_VERSION', message);
    };
    const response = await this.#connection.ask(shareFetch, inVersion, {
      timeoutMs: this.#connection.throttledMs + RESPONSE_TIMEOUT_MS,
    });
    throwRejection(response.errorCode, response.errorMessage);
    const pushes = response.responses.flatMap(({ topicId, partitions }) =>
      partitions.flatMap((data) => this.#pushOf(topicId, data, response) ?? []),
    );
    // An empty push tells the worker that the leader has the subscription.
    const pushed = new Set(pushes.map(({ subscription }) => subscription));
    for (const { subscription } of added)
      if (!pushed.has(subscription)) pushes.push(SharePush.create({ subscription }));
    this.#emit({ pushes, results: [] });
  }

  #pushOf(
    topicId: string,
    data: Fetched['responses'][number]['partitions'][number],
    { nodeEndpoints, acquisitionLockTimeoutMs: lockMs }: Fetched,
  ): SharePush | undefined {
    const of = this.#session.get(keyOf({ topicId, partition: data.partitionIndex }));
    if (of === undefined) return undefined;
    const { subscription } = of;
    const { errorCode, records, acquiredRecords } = data;
    if (errorCode !== NO_ERROR) {
      this.#subscriptions.delete(subscription);
      const currentLeader = this.#facts.leaderOf(data.currentLeader, nodeEndpoints);
      return SharePush.create({ subscription, errorCode, message: data.errorMessage ?? '', currentLeader });
    }
    if (acquiredRecords.length === 0) return undefined;
    const acquired = acquiredRecords.map(({ lastOffset, ...each }) => ({ ...each, endOffset: lastOffset + 1 }));
    const count = acquired.reduce((sum, { firstOffset, endOffset }) => sum + endOffset - firstOffset, 0);
    this.#records += count;
    this.#holders.set(subscription, { of, records: count + (this.#holders.get(subscription)?.records ?? 0) });
    return SharePush.create({ subscription, records, acquired, lockMs });
  }

  async #acknowledge(all: readonly Unsent[], isRenewAck: boolean): Promise<void> {
    const partitions = byTopicName(all, ({ of }) => keyOf(of)).map(({ items }) => ({
      ...present(items[0], 'an acknowledgement').of,
      items,
    }));
    const request = {
      ...this.#nextInSession(partitions[0]),
      isRenewAck,
      topics: byTopicId(partitions, ({ partition, items }) => ({
        partitionIndex: partition,
        acknowledgementBatches: acknowledgementBatches(items),
      })),
    };
    const response = await this.#connection.ask(shareAcknowledge, () => request, {
      timeoutMs: this.#connection.throttledMs + RESPONSE_TIMEOUT_MS,
    });
    throwRejection(response.errorCode, response.errorMessage);
    const codes = new Map(
      response.responses.flatMap(({ topicId, partitions: outcomes }) =>
        outcomes.map(({ partitionIndex: partition, errorCode }) => [keyOf({ topicId, partition }), errorCode]),
      ),
    );
    const results = all.map(({ correlation, of }) => ({
      correlation,
      errorCode: codes.get(keyOf(of)) ?? errorNumber('UNKNOWN_SERVER_ERROR'),
    }));
    this.#emit({ pushes: [], results });
  }

  /** Returns the fields that place the next request in the session. All subscriptions have the same member. */
  #nextInSession(subscription: MemberSubscribe | undefined) {
    const { groupId, memberId } = present(subscription, 'a partition of the request');
    const shareSessionEpoch = this.#epoch;
    this.#epoch = (shareSessionEpoch % EPOCH_MAX) + 1;
    return { groupId, memberId, shareSessionEpoch };
  }

  #emit(response: ShareResponse): void {
    if (!this.#connection.isClosed) this.#events.onMessage(response, NO_BYTES);
  }

  /** The session cannot continue. After a rejection, its code tells the worker whether to open another one. */
  #failed(error: unknown): void {
    if (error instanceof RpcError) {
      this.close(error);
      return;
    }
    const code = error instanceof RequestError ? error.code : 'UNKNOWN_SERVER_ERROR';
    const message = error instanceof RequestError ? error.message : String(error);
    if (code === 'UNSUPPORTED_VERSION') {
      this.close({ code: 'unimplemented', message });
      return;
    }
    const rejection = { errorCode: errorNumber(code), message };
    const pushes = [...this.#subscriptions.keys()].map((subscription) =>
      SharePush.create({ subscription, ...rejection }),
    );
    this.#emit({ pushes, results: [] });
    this.close({ code: 'failed', message });
  }
}

function keyOf({ topicId, partition }: Pick<ShareSubscribe, 'topicId' | 'partition'>): string {
  return `${topicId} ${partition}`;
}

function byTopicId<Item extends { readonly topicId: string }, Partition>(
  items: readonly Item[],
  partitionOf: (item: Item) => Partition,
): readonly { readonly topicId: string; readonly partitions: readonly Partition[] }[] {
  return byTopicName(items, ({ topicId }) => topicId).map((topic) => ({
    topicId: topic.name,
    partitions: topic.items.map(partitionOf),
  }));
}
