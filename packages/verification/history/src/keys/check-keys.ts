// Linearizability without a search. The log gives the order of the writes of a key, and so its states:
//
//   place   0         1         2         3         4
//           state 0   write 1   state 1   write 2   state 2
//
// Each call takes the first place that explains its outcome, and is not before that of a call which had returned earlier.
// A later place could only leave fewer for the other calls.
import { type Finding, Findings } from '../findings.ts';
import type { KeyOperation, KeyValue } from './key-operation.ts';

/** A record that was replicated, also if compaction has removed it since. */
export interface KeyWrite {
  /** As in {@link KeyOperation}. */
  readonly key: string;
  readonly operationId: string;
  readonly value: KeyValue;
  readonly version: string;
}

export type KeyViolationKind = 'wrong-write' | 'wrong-version' | 'not-linearizable';

/** Returns how the calls differ from those of a single copy of each key. @param log in the order of the offsets of each key */
export function checkKeys(operations: readonly KeyOperation[], log: readonly KeyWrite[]): Finding<KeyViolationKind>[] {
  const findings = new Findings<KeyViolationKind>({ 'wrong-write': 0, 'wrong-version': 0, 'not-linearizable': 0 });
  const [callsOf, logOf] = [Map.groupBy(operations, ({ key }) => key), Map.groupBy(log, ({ key }) => key)];
  for (const key of new Set([...callsOf.keys(), ...logOf.keys()]))
    checkKey(callsOf.get(key) ?? [], logOf.get(key) ?? [], findings);
  return findings.violations;
}

function checkKey(
  calls: readonly KeyOperation[],
  log: readonly KeyWrite[],
  findings: Findings<KeyViolationKind>,
): void {
  const writes = [...Map.groupBy(log, ({ operationId }) => operationId)];
  /** The values since the last tombstone, before each write and at the end. */
  const states: (readonly string[])[] = [[]];
  for (const [id, records] of writes) {
    const call = calls.find((each) => each.id === id);
    const first = log.findIndex(({ operationId }) => operationId === id);
    const values = log.slice(first, first + records.length).map(({ value }) => value);
    const mayWrite = call !== undefined && isWrite(call) && (call.outcome === 'ok' || call.outcome === 'unknown');
    if (!mayWrite || !areEqual(values, call.values))
      findings.add('wrong-write', `the log has ${JSON.stringify(records)} of ${JSON.stringify(call ?? 'no call')}`);
    const all = [...(states.at(-1) ?? []), ...values];
    states.push(all.slice(all.lastIndexOf(null) + 1).filter((value) => value !== null));
  }
  const placed: { readonly call: KeyOperation; readonly place: number }[] = [];
  for (const call of calls.toSorted((left, right) => left.calledAt - right.calledAt)) {
    const written = writes.findIndex(([id]) => id === call.id);
    if (written < 0 && (call.outcome === 'failed' || call.outcome === 'unknown')) continue;
    const version = log.find(({ value }) => value === call.values.at(-1))?.version;
    if (call.version !== undefined && call.version !== version)
      findings.add('wrong-version', `${JSON.stringify(call)}: that value has the version ${version}`);
    // The write of an unknown outcome may come after its return.
    const ended = placed.filter(
      ({ call: { outcome, returnedAt = Infinity } }) => outcome !== 'unknown' && returnedAt < call.calledAt,
    );
    const floor = Math.max(0, ...ended.map(({ place }) => place));
    const isWritten = isWrite(call) && call.outcome !== 'conflict';
    const places = states.flatMap((state, index) =>
      (!isWritten || index === written) && explains(state, call) ? 2 * index + Number(isWritten) : [],
    );
    const place = places.find((each) => each >= floor);
    if (place !== undefined) placed.push({ call, place });
    else {
      const reached = JSON.stringify(states[Math.ceil(floor / 2)]);
      findings.add(
        'not-linearizable',
        `nothing in the log explains ${JSON.stringify(call)}; the key had ${reached} before`,
      );
    }
  }
}

/** Whether a call can have its outcome when its key has these values. */
function explains(state: readonly string[], { kind, since, values, outcome }: KeyOperation): boolean {
  if (kind === 'send') return true;
  if (kind === 'get') return areEqual(values, state.slice(-1));
  const holds = kind === 'append' ? since === (state.at(-1) ?? null) : since === null || state.includes(since);
  if (outcome === 'conflict') return !holds;
  return holds && (kind === 'append' || areEqual(values, state.slice(since === null ? 0 : state.indexOf(since) + 1)));
}

function isWrite({ kind }: KeyOperation): boolean {
  return kind === 'append' || kind === 'send';
}

function areEqual(left: readonly KeyValue[], right: readonly KeyValue[]): boolean {
  return left.length === right.length && left.every((value, index) => value === right[index]);
}
