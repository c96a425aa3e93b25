import { ABSENT, extend, requireCodec, type TableFlow } from '../steps/flow.ts';
import { NAME_THE_STORE } from '../steps/tables.ts';
import { pack, unstamp } from '../stores/layout.ts';
import { StoreAccess } from '../stores/store-access.ts';
import { TimeQueue } from '../stores/time-queue.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import { perTask } from '../task/task-context.ts';
import { StepTime } from '../time/step-time.ts';
import { heldTime } from '../topology/flow-time.ts';
import { TopologyError } from '../topology-error.ts';
import type { Windowed } from './windowed.ts';

/** Keeps the last update of each window in a store, by its end, and passes it on when the window has closed. */
export function suppress<K, V>(table: TableFlow<Windowed<K>, V>, name: string): TableFlow<Windowed<K>, V> {
  const { closeDelayMs } = table;
  if (closeDelayMs === undefined) throw new TopologyError(`${name} needs a table that windowedBy() has produced`);
  table.graph.claim('store', name, NAME_THE_STORE);
  const [keys, values] = [requireCodec(table.key, 'key', name), requireCodec(table.value, 'value', name)];
  const [encodeKey, decodeKey] = [encoderOf(name, keys), decoderOf(name, keys, 'state')];
  const [encode, decode] = [encoderOf(name, values), decoderOf(name, values, 'state')];
  const queueOf = perTask((task) => new TimeQueue(new StoreAccess(task, name)));
  table.time.needClosing();
  const step = { kind: 'suppress', stores: [{ name, layout: 'suppress', isOrdered: true }], time: table.time };
  const closed = extend<Windowed<K>, V | null, Windowed<K>, V | null>(table, step, (next, task) => {
    const queue = queueOf(task);
    const streamTime = new StepTime(task, name, table.time);
    const releaseNext = (): boolean => {
      const due = queue.due(streamTime.value - closeDelayMs);
      if (due === undefined) return false;
      queue.set(due.timeMs, due.id, undefined);
      const [window, result] = [decodeKey(due.id), unstamp(due.value, decode)];
      task.attempt(undefined, () => next(window, result.value, result.timestamp, null));
      return true;
    };
    task.onAdvance(() => {
      streamTime.follow();
      task.releaseSome(releaseNext);
    });
    return (key, value, timestamp) => {
      queue.set(key.endMs, encodeKey(key), value === null ? undefined : pack(timestamp, encode(value)));
      streamTime.note(timestamp);
      while (releaseNext());
    };
  });
  return {
    ...table,
    outlet: closed.outlet,
    anchor: name,
    time: heldTime(table.time, (task) => queueOf(task).earliestMs - table.time.windowMs),
    // A window is passed on once, so no update replaces a value.
    needOld: () => undefined,
    lookup(task, stream) {
      const [read, queue] = [table.lookup(task, stream), queueOf(task)];
      return (key, atMs) => (queue.get(key.endMs, encodeKey(key)) === undefined ? read(key, atMs) : ABSENT);
    },
  };
}
