// A row of the left table subscribes to its foreign key, through the topic `STORE-subscriptions` (KIP-213). The task of
// that key answers through `STORE-responses`, now and after each change of its row. Answers from different partitions
// overtake one another, so each names its foreign key, and counts only if the left row still has that key.
// If a stream joins the results, both topics are sorted, so that the results change in the order of the input.
import { bytesEqual, encodeChecked, MalformedBytesError } from '@moldau/base';
import { bytes, type Codec } from '@moldau/client';
import {
  checkSameBuilder,
  extend,
  extendWithinStep,
  type Flow,
  isPresent,
  requireCodec,
  type TableFlow,
} from '../steps/flow.ts';
import { partitionerTo, placedLike } from '../steps/placement.ts';
import { NAME_THE_STORE, storedTable } from '../steps/tables.ts';
import { internalTopic, keepKeyed, keepValued, readTopic, writeTopic } from '../steps/topics.ts';
import { NO_BYTES, NUMBER_BYTES, narrowCodec, numberAt, pack } from '../stores/layout.ts';
import { ReplacedRows } from '../stores/replaced-rows.ts';
import { StoreAccess, scan } from '../stores/store-access.ts';
import { HISTORY_LAYOUT } from '../stores/table-history.ts';
import { decoderOf, encoderOf, guarded } from '../task/failure.ts';
import { perTask } from '../task/task-context.ts';
import { leastTime } from '../topology/flow-time.ts';
import type { Encoder, Topic } from '../topology/topic.ts';
import type { StoreSpec } from '../topology/topology.ts';
import { TopologyError } from '../topology-error.ts';
import { guardedJoiners, type Joiners, joinRows, kindOf } from './joiners.ts';

export interface ForeignJoinOptions<Out> {
  /** Codec of the results. */
  readonly value: Codec<Out>;
  /** Name of the store of the results. Default: derived from the stores of both tables. */
  readonly store?: string | undefined;
}

/** A request is one of these bytes, and then the key of the left row. */
const REQUEST = { subscribe: 0, subscribeQuietly: 1, leave: 2, leaveAndAnswer: 3 } as const;
const SUBSCRIBED = Uint8Array.of(1);
const AFTER_SUBSCRIBERS = Uint8Array.of(2);

interface Response<R> {
  /** Null answers a left row that is deleted or has no foreign key. */
  readonly foreignKey: Uint8Array | null;
  readonly row: R | null;
  /** Whether it causes no tombstone for a result that is not there. */
  readonly isQuiet: boolean;
}

/** Joins each row with the row of the other table whose key it names. */
export function joinForeign<K, L, F, R, Out>(
  left: TableFlow<K, L>,
  right: TableFlow<F, R>,
  selector: (value: L, key: K) => F | null | undefined,
  unguarded: Joiners<L, R, Out | null>,
  { value, store = `${left.anchor}-${right.anchor}-join` }: ForeignJoinOptions<Out>,
): TableFlow<K, Out> {
  checkSameBuilder(left, right);
  if (value === undefined) throw new TopologyError(`${store} needs the option 'value': a codec of its results`);
  const [select, joiners] = [guarded(store, selector), guardedJoiners(store, unguarded)];
  const [keys, foreignKeys] = [requireCodec(left.key, 'key', store), requireCodec(right.key, 'key', store)];
  const [encodeKey, encodeForeign] = [encoderOf(store, keys), encoderOf(store, foreignKeys)];
  const requests = internalTopic(`${store}-subscriptions`, foreignKeys, bytes(), {
    partitioner: partitionerTo(right, store),
  });
  const responses = internalTopic(
    `${store}-responses`,
    keys,
    responseCodec(requireCodec(right.value, 'value', store)),
    { partitioner: partitionerTo(left, store) },
  );
  const foreignKeyOf = (row: L | null, key: K): F | null => (row === null ? null : (select(row, key) ?? null));
  const bytesOf = (foreignKey: F | null): Uint8Array | null => (foreignKey === null ? null : encodeForeign(foreignKey));

  const [replaced, stores]: [string, StoreSpec[]] = [`${store}-replaced`, []];
  const leftCodec = (): Codec<L> => requireCodec(narrowCodec<L | null, L>(left.value), 'value', replaced);
  const replacedOf = perTask((task) =>
    stores.length > 0 ? new ReplacedRows(task, replaced, { key: keys, value: leftCodec() }) : undefined,
  );
  const needOrder = (): void => {
    if (stores.length > 0) return;
    leftCodec();
    left.graph.claim('store', replaced, NAME_THE_STORE);
    stores.push({ name: replaced, layout: HISTORY_LAYOUT, isOrdered: true });
  };

  left.needOld();
  const asked = extend<K, L | null, F, Uint8Array>(left, { kind: 'subscribe', stores }, (next, task) => {
    const past = replacedOf(task);
    return (key, row, timestamp, old = null) => {
      const [from, to] = [foreignKeyOf(old, key), foreignKeyOf(row, key)];
      const ask = (foreignKey: F, request: number): void =>
        next(foreignKey, pack(Uint8Array.of(request), encodeKey(key)), timestamp);
      const leaves = from !== null && !isSame(bytesOf(from), bytesOf(to));
      if (joiners.left ? row !== null || old !== null : from !== null || to !== null) past?.note(key, old, timestamp);
      if (leaves) ask(from, to === null && !joiners.left ? REQUEST.leaveAndAnswer : REQUEST.leave);
      if (to !== null) ask(to, leaves || joiners.left ? REQUEST.subscribe : REQUEST.subscribeQuietly);
      else if (from === null && row !== null && !joiners.left) task.ignore(store, 'no-key');
    };
  });
  writeTopic(asked, requests);
  if (joiners.left) {
    const unlinked = extendWithinStep<K, L | null, K, Response<R>>(
      left,
      (next) =>
        (key, row, timestamp, old = null) => {
          if ((row === null && old === null) || foreignKeyOf(row, key) !== null) return;
          next(key, { foreignKey: null, row: null, isQuiet: false }, timestamp);
        },
    );
    writeTopic(unlinked, responses);
  }
  left.graph.claim('store', requests.name, NAME_THE_STORE);
  writeTopic(answerRequests(right, requests, keys), responses);

  const answered = readComplete(left, responses);
  const step = { kind: `${kindOf(joiners)}Foreign`, inputs: [left.outlet.step], needOrder };
  type Result = { readonly row: Out | null; readonly isQuiet: boolean };
  const results = extend<K, Response<R>, K, Result>(answered, step, (next, task) => {
    const [read, past] = [left.lookup(task), replacedOf(task)];
    return (key, { foreignKey, row, isQuiet }, timestamp) => {
      const earlier = past?.answer(key, timestamp);
      const current = earlier === undefined ? read(key).value : earlier;
      if (!isSame(foreignKey, bytesOf(foreignKeyOf(current, key)))) return;
      next(key, { row: joinRows(joiners, current, row), isQuiet }, timestamp);
    };
  });
  const kept = { kind: 'materialize', store, value };
  return storedTable({ ...results, key: keys }, kept, (before, set, _key, { row, isQuiet }, timestamp) => {
    if (row !== null || before.value !== null || !isQuiet) set(row, timestamp);
  });
}

/** Adds the step beside the right table. Key of its store: length of the foreign key, foreign key, 1, left key. */
function answerRequests<K, F, R>(
  right: TableFlow<F, R>,
  requests: Topic<F, Uint8Array>,
  keys: Codec<K>,
): Flow<K, Response<R>> {
  const { name } = requests;
  const [encodeForeign, decodeKey] = [encoderOf(name, requests.key), decoderOf(name, keys, 'deserialization')];
  const asked = readComplete(right, requests);
  const { partitionKey = (key) => key }: Encoder<F> = requests.key;
  const placed = placedLike(right, (entry) =>
    partitionKey(entry.subarray(NUMBER_BYTES, NUMBER_BYTES + numberAt(entry, 0))),
  );
  const outlet = right.graph.add<K, Response<R>>({
    kind: 'respond',
    inputs: [asked.outlet.step, right.outlet.step],
    stores: [{ name, layout: 'subscriptions', isOrdered: true, ...placed }],
  });
  asked.outlet.attach((task) => {
    const [next, read, subscribers] = [outlet.open(task), right.lookup(task), new StoreAccess(task, name)];
    return (key, request, timestamp) => {
      const [kind, leftKey, foreignKey] = [request[0], request.slice(1), encodeForeign(key)];
      const stays = kind === REQUEST.subscribe || kind === REQUEST.subscribeQuietly;
      const entry = pack(foreignKey.length, foreignKey, SUBSCRIBED, leftKey);
      const previous = subscribers.get(entry);
      if (stays !== (previous !== undefined))
        subscribers.replace(entry, { previous, next: stays ? SUBSCRIBED : undefined });
      if (kind === REQUEST.leave) return;
      const { value: row, timestamp: rowTimestamp } = read(key);
      const isQuiet = kind === REQUEST.subscribeQuietly;
      const response = stays ? { foreignKey, row, isQuiet } : { foreignKey: null, row: null, isQuiet };
      next(decodeKey(leftKey), response, row === null ? timestamp : Math.max(timestamp, rowTimestamp));
    };
  });
  right.outlet.attach((task) => {
    const [next, subscribers] = [outlet.open(task), new StoreAccess(task, name)];
    return (key, row, timestamp) => {
      const foreignKey = encodeForeign(key);
      const start = pack(foreignKey.length, foreignKey, SUBSCRIBED);
      for (const [entry] of scan(subscribers, { start, end: pack(foreignKey.length, foreignKey, AFTER_SUBSCRIBERS) })) {
        next(decodeKey(entry.slice(start.length)), { foreignKey, row, isQuiet: false }, timestamp);
      }
    };
  });
  return { ...asked, outlet, key: keys, value: undefined, time: leastTime(asked.time, right.time) };
}

/** Reads an internal topic in the tasks of a table. */
function readComplete<K, V>(beside: Flow<K, unknown>, from: Topic<K, V>): Flow<K, V> {
  beside.graph.copartition([...beside.origins, from]);
  return keepValued(keepKeyed(readTopic(beside.graph, from, { kind: 'stream' }), from.name), from.name);
}

function isSame(left: Uint8Array | null, right: Uint8Array | null): boolean {
  return left === null || right === null ? left === right : bytesEqual(left, right);
}

/** Layout: three bytes that say whether it has a foreign key, has a row, and is quiet; length of the key; key; row. */
function responseCodec<R>(rows: Codec<R | null>): Codec<Response<R>> {
  const keyAt = 3 + NUMBER_BYTES;
  return {
    encode({ foreignKey, row, isQuiet }) {
      const flags = Uint8Array.of(Number(foreignKey !== null), Number(row !== null), Number(isQuiet));
      return pack(
        flags,
        foreignKey?.length ?? 0,
        foreignKey ?? NO_BYTES,
        isPresent(row) ? encodeChecked(rows, row) : NO_BYTES,
      );
    },
    decode(encoded) {
      const rowAt = keyAt + numberAt(encoded, 3);
      if (!(rowAt <= encoded.length)) throw new MalformedBytesError('not a response to a subscription');
      return {
        foreignKey: encoded[0] ? encoded.slice(keyAt, rowAt) : null,
        row: encoded[1] ? rows.decode(encoded.subarray(rowAt)) : null,
        isQuiet: encoded[2] === 1,
      };
    },
  };
}
