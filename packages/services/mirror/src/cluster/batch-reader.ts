import {
  type AbortSignalLike,
  concatBytes,
  type MalformedBytesError,
  NO_ERROR,
  type Offset,
  present,
  RpcError,
  type RpcStream,
  WrappingNumbers,
} from '@moldau/base';
import { MoldauError, type PartitionName } from '@moldau/client';
import { abortable, type ClientParts, errorFromCall, errorFromWire } from '@moldau/client/parts';
import { ApiService, type DivergingEpoch, type FetchPush, type FetchRequest, type Purge } from '@moldau/proto';
import { cleanOffsetAfterRead } from '@moldau/records';

/** Size up to which pushes are joined. A larger push is taken alone. */
const TAKE_BYTES_MAX = 4 * 1024 * 1024;
const NOTHING: FetchRequest = { subscribe: [], unsubscribe: [], credit: [] };

export interface Wanted extends PartitionName {
  readonly topicId: string;
  readonly offset: Offset;
  /** The leader epoch that the batch before `offset` must have. Default: -1, which is not checked. */
  readonly lastFetchedEpoch?: number;
  /** Bytes that may arrive before {@link Subscription.done}. One batch may exceed it. */
  readonly creditBytes: number;
}

/** The leader does not have the batch before the position with the expected epoch. */
export class EpochMismatch extends MoldauError {
  /** The leader's highest epoch up to the expected one, and its end. The epoch is -1 if the leader has only older ones. */
  readonly diverging: DivergingEpoch;

  constructor(diverging: DivergingEpoch) {
    super('LOG_TRUNCATED', 'the log was truncated');
    this.diverging = diverging;
  }
}

export function unreadableText(offset: Offset, { message }: MalformedBytesError): string {
  return `the batches of the source near offset ${offset} cannot be read: ${message}`;
}

/** The stream to one broker. */
interface BrokerStream {
  readonly address: string;
  readonly stream: RpcStream<FetchRequest>;
  readonly subscriptions: Map<number, Subscription>;
}

/**
 * Reads whole batches as their leaders store them, with markers and aborted records. A subscription ends with the epoch of
 * its leader, so its owner can check the log before it reads on.
 */
export class BatchReader {
  readonly #parts: ClientParts;
  readonly #brokers = new Map<string, BrokerStream>();
  readonly #unwatch: () => void;
  readonly #numbers = new WrappingNumbers();

  constructor(parts: ClientParts) {
    this.#parts = parts;
    // A leader that has lost its power does not end its streams.
    this.#unwatch = parts.metadata.onChange(() => this.#endOutdated());
  }

  /** The metadata of the client must have the topic. @throws MoldauError LEADER_NOT_AVAILABLE */
  subscribe(wanted: Wanted): Subscription {
    const { topic, topicId, partition, offset, creditBytes, lastFetchedEpoch = -1 } = wanted;
    const leader = this.#parts.metadata.leader(topic, partition);
    if (leader === undefined) throw new MoldauError('LEADER_NOT_AVAILABLE', `${topic}/${partition} has no leader`);
    const { address, leaderEpoch } = leader;
    const broker = this.#brokers.get(address) ?? this.#open(address);
    const number = this.#numbers.next(broker.subscriptions);
    const subscription = new Subscription(
      { topic, partition, leaderEpoch },
      {
        credit: (bytes) => {
          if (broker.subscriptions.has(number))
            broker.stream.send({ ...NOTHING, credit: [{ subscription: number, creditBytes: bytes }] });
        },
        close: () => this.#unsubscribe(broker, number),
      },
    );
    broker.subscriptions.set(number, subscription);
    const position = { topicId, partition, offset, leaderEpoch, lastFetchedEpoch };
    broker.stream.send({
      ...NOTHING,
      subscribe: [
        {
          subscription: number,
          ...position,
          creditBytes,
          readCommitted: false,
          rack: '',
          confirm: true,
          keepsTombstones: true,
        },
      ],
    });
    return subscription;
  }

  close(): void {
    this.#unwatch();
    for (const subscription of this.#all()) subscription.fail(new MoldauError('CLOSED', 'the reader is closed'));
  }

  #open(address: string): BrokerStream {
    const subscriptions = new Map<number, Subscription>();
    const stream = this.#parts.connections.channel(address).open(ApiService.fetch, {
      onMessage: ({ pushes }) => {
        for (const push of pushes) subscriptions.get(push.subscription)?.receive(push);
      },
      onReady: () => undefined,
      onClose: (reason) => {
        if (this.#brokers.get(address) === broker) this.#brokers.delete(address);
        const lost = [...subscriptions.values()];
        subscriptions.clear();
        for (const subscription of lost) subscription.fail(errorFromCall(new RpcError(reason)));
      },
    });
    const broker: BrokerStream = { address, stream, subscriptions };
    this.#brokers.set(address, broker);
    return broker;
  }

  #unsubscribe({ address, stream, subscriptions }: BrokerStream, number: number): void {
    if (!subscriptions.delete(number)) return;
    if (subscriptions.size > 0) {
      stream.send({ ...NOTHING, unsubscribe: [number] });
      return;
    }
    this.#brokers.delete(address);
    stream.close();
  }

  #endOutdated(): void {
    for (const subscription of this.#all()) {
      const { topic, partition, leaderEpoch } = subscription.of;
      if (this.#parts.metadata.leader(topic, partition)?.leaderEpoch !== leaderEpoch)
        subscription.fail(new MoldauError('FENCED_LEADER_EPOCH', `${topic}/${partition} has another leader`));
    }
  }

  #all(): Subscription[] {
    return [...this.#brokers.values()].flatMap(({ subscriptions }) => [...subscriptions.values()]);
  }
}

interface Owner {
  credit(bytes: number): void;
  close(): void;
}

/** The batches of one partition from one offset on. The first one may begin below it. */
export class Subscription {
  readonly of: PartitionName & { readonly leaderEpoch: number };
  readonly #owner: Owner;
  readonly #received: Uint8Array[] = [];
  #logStartOffset: Offset = 0;
  #isStartNew = false;
  #isAccepted = false;
  #cleanOffset: Offset | undefined;
  #purge: Purge | undefined;
  #failure: { readonly error: unknown } | undefined;
  #arrival: PromiseWithResolvers<void> | undefined;

  constructor(of: Subscription['of'], owner: Owner) {
    this.of = of;
    this.#owner = owner;
  }

  /** Waits for batches or a new log start offset. @throws MoldauError when the subscription has ended */
  async take(signal: AbortSignalLike): Promise<{ readonly records: Uint8Array; readonly logStartOffset: Offset }> {
    await this.#until(() => this.#received.length > 0 || this.#isStartNew, signal);
    this.#isStartNew = false;
    let bytes = 0;
    const firstLeft = this.#received.findIndex(({ length }, index) => {
      bytes += length;
      return index > 0 && bytes > TAKE_BYTES_MAX;
    });
    const taken = this.#received.splice(0, firstLeft < 0 ? Infinity : firstLeft);
    const records = taken.length === 1 && taken[0] !== undefined ? taken[0] : concatBytes(taken);
    return { records, logStartOffset: this.#logStartOffset };
  }

  /** Waits for batches, and returns the first ones without taking them. @throws MoldauError */
  async peek(signal: AbortSignalLike): Promise<Uint8Array> {
    await this.#until(() => this.#received.length > 0, signal);
    return present(this.#received[0], 'the received batches');
  }

  /** Waits until the leader has accepted the position. @throws MoldauError */
  accepted(signal: AbortSignalLike): Promise<void> {
    return this.#until(() => this.#isAccepted, signal);
  }

  /** The leader's log start offset at its last push. */
  get logStartOffset(): Offset {
    return this.#logStartOffset;
  }

  /** How far the leader had dropped tombstones and markers at its last push; undefined if it does not tell. */
  get purge(): Purge | undefined {
    return this.#purge;
  }

  /** The clean offset that holds for all received batches. */
  get cleanOffset(): Offset {
    return this.#cleanOffset ?? 0;
  }

  async #until(holds: () => boolean, signal: AbortSignalLike): Promise<void> {
    while (!holds()) {
      if (this.#failure !== undefined) throw this.#failure.error;
      this.#arrival = Promise.withResolvers();
      await abortable(this.#arrival.promise, signal);
    }
  }

  /** Makes {@link take} return the log start offset once more. */
  repeatStart(): void {
    this.#isStartNew = true;
    this.#arrival?.resolve();
  }

  /** Makes room for as many bytes as were taken. */
  done(bytes: number): void {
    if (bytes > 0) this.#owner.credit(bytes);
  }

  close(): void {
    this.#owner.close();
  }

  receive({ errorCode, message, diverging, records, logStartOffset, purge }: FetchPush): void {
    // Over gRPC, a diverging epoch comes with an error code.
    if (diverging !== undefined) this.fail(new EpochMismatch(diverging));
    else if (errorCode !== NO_ERROR) this.fail(errorFromWire(errorCode, message));
    else {
      this.#isAccepted = true;
      this.#purge = purge;
      this.#cleanOffset = cleanOffsetAfterRead({ cleanOffset: this.#cleanOffset }, purge);
      if (records.length > 0) this.#received.push(records);
      this.#isStartNew ||= logStartOffset > this.#logStartOffset;
      this.#logStartOffset = Math.max(this.#logStartOffset, logStartOffset);
      this.#arrival?.resolve();
    }
  }

  fail(error: unknown): void {
    this.#failure ??= { error };
    this.close();
    this.#arrival?.resolve();
  }
}
