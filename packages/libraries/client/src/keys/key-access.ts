import { type AbortSignalLike, present, utf8Encode } from '@moldau/base';
import type { KeyRecord } from '@moldau/proto';
import { IF_VERSION, NO_VERSION, type RecordData, VERSION_OF_PREVIOUS } from '@moldau/records';
import { MoldauError } from '../core/base/errors.ts';
import { LinkedAbortController, throwIfAborted } from '../core/base/waiting.ts';
import { Producer, type ProducerContext } from '../core/producer/producer.ts';
import type { RecordHook } from '../core/producer/record-hook.ts';
import { type EncodedRecord, recordBytesMax } from '../core/records/record.ts';
import { type Deadline, KEY_TIMEOUT_MS } from './deadline.ts';
import { KeyReader } from './key-reader.ts';
import type { AppendResult } from './key-types.ts';
import { Turns } from './turns.ts';
import { appendUnknown, outcomeOfAppend } from './verdict.ts';

/** Records of one key, at least one, and the version that the key must have. */
export interface Append {
  readonly topic: string;
  readonly key: Uint8Array;
  readonly records: readonly Pick<RecordData, 'value' | 'headers'>[];
  readonly ifVersion: string | null;
}

/** What an update has read of its key. */
export interface KeyState {
  /** The version after which the records begin. */
  readonly after: string | null;
  readonly records: readonly KeyRecord[];
  readonly partition: number;
  readonly version: string | null;
}

/** The producer gives up a little before a call with the default time does, because it knows whether it has sent anything. */
const DELIVERY_TIMEOUT_MS = KEY_TIMEOUT_MS - 1_000;
/** A lost response leaves time for two more attempts. */
const REQUEST_TIMEOUT_MS = KEY_TIMEOUT_MS / 3;
const IF_PREVIOUS = { name: IF_VERSION, value: utf8Encode(VERSION_OF_PREVIOUS) };
/** The broker demands the partition of the whole key. */
const NO_HOOK: RecordHook = {
  prepare: (_, encoded) => encoded,
  partitionKeyOf: () => undefined,
  onUnconfirmedIds: () => undefined,
};

/** The reader and the producer that all keys of a client share, so that their calls and batches are shared too. */
export class KeyAccess {
  readonly context: Omit<ProducerContext, 'hook'>;
  readonly reader: KeyReader;
  readonly turns: Turns<KeyState> = new Turns();
  readonly #closed = new LinkedAbortController();
  #producer: Producer | undefined;

  constructor(context: Omit<ProducerContext, 'hook'>) {
    this.context = context;
    this.reader = new KeyReader(context, this.#closed);
  }

  /** Aborts when the client closes. */
  get closed(): AbortSignalLike {
    return this.#closed;
  }

  /** Ends all calls, except for appends that the producer has. The client delivers those like other records. */
  close(): void {
    this.#closed.abort(new MoldauError('CLOSED', 'the client is closed'));
  }

  /** @throws MoldauError UNSUPPORTED_VERSION */
  checkProtocol(topic: string): void {
    if (!this.context.isKafka) return;
    const message =
      'reads by key, conditional appends and leases need the gRPC addresses of a Moldau cluster as bootstrap, without kafka://';
    throw new MoldauError('UNSUPPORTED_VERSION', message, { topic });
  }

  /** Returns the index of a topic. @throws MoldauError INVALID_REQUEST if it has none; like {@link KeyReader.read} */
  async indexOf(topic: string, key: Uint8Array, deadline: Deadline): Promise<'last' | 'history'> {
    const known = this.reader.knownIndex(topic);
    if (isIndex(known)) return known;
    const { keyIndex } = await this.reader.read({ topic, at: key }, deadline);
    if (isIndex(keyIndex)) return keyIndex;
    const message = `topic ${topic} has no index of its keys: create a topic with keyIndex 'last' or 'history' (the config key.index)`;
    throw new MoldauError('INVALID_REQUEST', message, { topic });
  }

  /** @throws MoldauError CONFLICT, OUTCOME_UNKNOWN; like {@link indexOf} and `producer.send` */
  async append(append: Append, deadline: Deadline): Promise<AppendResult> {
    const { topic, key } = append;
    for (;;) {
      throwIfAborted(deadline.signal);
      if (deadline.leftMs === 0) throw deadline.late(`the append to topic ${topic} was not sent`);
      // A broker that does not know conditions would ignore this one. No `await` lies between the check and the send.
      if (!isIndex(this.reader.knownIndex(topic))) {
        await this.indexOf(topic, key, deadline);
        continue;
      }
      let outcome: AppendResult | MoldauError;
      const sending = this.#send(append);
      try {
        outcome = await deadline.wait(sending, 'no answer');
      } catch (cause) {
        throw appendUnknown(deadline.signal?.aborted ? 'the call was aborted' : 'it has no answer yet', {
          topic,
          cause,
        });
      }
      if (!(outcome instanceof MoldauError)) return outcome;
      // After these two, no attempt was written.
      const mayRepeat =
        outcome.code === 'FAILOVER' || (outcome.code === 'TIMED_OUT' && deadline.leftMs > REQUEST_TIMEOUT_MS);
      if (!mayRepeat) throw outcome;
    }
  }

  #send(append: Append): Promise<AppendResult | MoldauError> {
    const { topic, ifVersion, records } = append;
    const sent = { topic, ifVersion, recordCount: records.length, endsInTombstone: records.at(-1)?.value === null };
    const outcome = Promise.withResolvers<AppendResult | MoldauError>();
    this.#producer ??= this.#newProducer();
    this.#producer.sendChain(topic, chainOf(append, this.context.ports.clock.wallMs()), {
      resolve: (first, judged) => outcome.resolve(outcomeOfAppend(sent, first, judged)),
      reject: outcome.resolve,
    });
    return outcome.promise;
  }

  #newProducer(): Producer {
    const limits = { deliveryTimeoutMs: DELIVERY_TIMEOUT_MS, requestTimeoutMs: REQUEST_TIMEOUT_MS };
    const producer = new Producer({ ...this.context, hook: NO_HOOK }, limits);
    // The new cluster must show its index before it gets a condition.
    const onMoved = (): void => producer.drop(new MoldauError('FAILOVER', 'another cluster has taken over'));
    this.context.standby?.listen({ onMoved });
    return producer;
  }
}

function isIndex(keyIndex: string | undefined): keyIndex is 'last' | 'history' {
  return keyIndex === 'last' || keyIndex === 'history';
}

function chainOf({ key, records, ifVersion }: Append, timestamp: number): EncodedRecord {
  const condition = { name: IF_VERSION, value: utf8Encode(ifVersion ?? NO_VERSION) };
  const all = records.map(({ value, headers }, index) => ({
    key,
    value,
    headers: [...headers, index === 0 ? condition : IF_PREVIOUS],
  }));
  const bytesMax = all.reduce((sum, data) => sum + recordBytesMax(data), 0);
  const data = present(all[0], 'the first record of an append');
  return { data, chained: all.slice(1), timestamp, partition: undefined, bytesMax };
}
