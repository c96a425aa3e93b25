/** Fills the gaps in the series of a broker that has just started or was cut off, from those of another broker. */
import {
  type Clock,
  checkCount,
  decodeCells,
  encodeCells,
  getOrCreate,
  type RpcChannel,
  type RpcHandler,
  type SeriesScope,
  unaryHandler,
} from '@moldau/base';
import { type ReadStepsRequest, SeriesService, type StoredRow } from '@moldau/proto';
import { cellIndex, isCountScope, isScope, type Row, rowKey, type SeriesStore, STEPS_KEPT } from './series-store.ts';

/**
 * Maximum number of rows (the series of one topic, group or other name) in one response. That is under 2 MB, and a few
 * milliseconds of work.
 */
const PAGE_ROWS = 200;
/**
 * Maximum number of pages that a broker reads when it copies the series of another. That is more than a broker can
 * store.
 */
const PAGES_MAX = 400;
const CALL = { timeoutMs: 3_000 };

/**
 * Copies from another broker the values of each sampling interval for which that broker has the samples of more brokers
 * than this one has. @throws RpcError
 */
export async function copySteps(store: SeriesStore, clock: Clock, channel: RpcChannel): Promise<void> {
  const theirs = await channel.call(SeriesService.listSteps, {}, CALL);
  if (theirs.stepMs !== store.stepMs) return;
  // Match the sampling intervals of the two brokers by their age, so that the clocks need not agree.
  const ahead = Math.round((clock.nowMs() - theirs.ageMs - store.end.monotonicMs) / store.stepMs);
  const shift = store.newest + ahead - theirs.newest;
  const better = theirs.steps
    .map((step) => ({ ...step, number: step.number + shift }))
    .filter(
      ({ number, brokers }) => store.holds(number) && brokers.length > (store.steps.get(number)?.brokers.length ?? 0),
    );
  if (better.length === 0) return;
  const numbers = better.map(({ number }) => number);
  const copied = new Set<Row>();
  const full = new Set<SeriesScope>();
  let after = 0;
  for (let page = 0; page < PAGES_MAX; page++) {
    const { rows } = await channel.call(
      SeriesService.readSteps,
      { numbers: numbers.map((each) => each - shift), after },
      CALL,
    );
    if (rows.length === 0) break;
    const empty = new Map<SeriesScope, Float32Array>();
    for (const { serial, scope, name, part, cells } of rows) {
      after = serial;
      if (!isScope(scope)) continue;
      const ring = getOrCreate(empty, scope, () => store.emptyRing(scope));
      const row = store.rows.get(rowKey({ scope, name, part })) ?? store.add({ scope, name, part }, ring);
      if (row === undefined) full.add(scope);
      else copied.add(overwrite(store, row, numbers, decodeCells(cells)));
    }
  }
  for (const step of better) if (store.holds(step.number)) store.steps.set(step.number, step);
  for (const scope of full) store.markDropped(scope, Math.max(...numbers));
  const held = numbers.filter((number) => store.holds(number));
  for (const row of store.rows.values()) if (!copied.has(row)) store.clear(row, held);
}

export function copyHandlers(store: SeriesStore, clock: Clock): RpcHandler[] {
  return [
    unaryHandler(SeriesService.listSteps, async () => {
      const { stepMs, newest, end, steps } = store;
      return { stepMs, newest, ageMs: clock.nowMs() - end.monotonicMs, steps: [...steps.values()] };
    }),
    unaryHandler(SeriesService.readSteps, async (request) => ({ rows: pageOf(store, request) })),
  ];
}

function overwrite(store: SeriesStore, row: Row, numbers: readonly number[], cells: Float32Array): Row {
  // A zero does not keep the series of a topic or producer alive, since it means no traffic. A group's zero lag does.
  const isCounted = isCountScope(row.scope);
  for (let at = 0; at < (row.ring.length / STEPS_KEPT) * numbers.length; at++) {
    const number = numbers[at % numbers.length] ?? 0;
    const cell = cells[at] ?? Number.NaN;
    if (!store.holds(number)) continue;
    row.ring[cellIndex(Math.floor(at / numbers.length), number)] = cell;
    if (Number.isFinite(cell) && (cell !== 0 || !isCounted)) row.seenStep = Math.max(row.seenStep, number);
  }
  return row;
}

function pageOf(store: SeriesStore, { numbers, after }: ReadStepsRequest): StoredRow[] {
  checkCount(numbers.length, STEPS_KEPT, 'steps');
  const page: StoredRow[] = [];
  for (const { serial, scope, name, part, ring } of store.rows.values()) {
    if (serial <= after) continue;
    const cells = new Float32Array((ring.length / STEPS_KEPT) * numbers.length).fill(Number.NaN);
    for (let at = 0; at < cells.length; at++) {
      const number = numbers[at % numbers.length] ?? 0;
      if (store.holds(number)) cells[at] = ring[cellIndex(Math.floor(at / numbers.length), number)] ?? Number.NaN;
    }
    if (page.push({ serial, scope, name, part, cells: encodeCells(cells) }) === PAGE_ROWS) break;
  }
  return page;
}
