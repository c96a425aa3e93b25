/**
 * Fills the missing parts of a response with the values of the previous response. The server reports each missing part
 * as a gap, whose `lacks` names the fields that may be null and the lists that may miss rows. Nothing else is filled,
 * so a row disappears once a complete list no longer has it. Each filled object gets a mark.
 */
import type { Gap } from '@moldau/gateway';

/** The fields that together tell the rows of a list apart. */
const IDENTITY = [
  'topic_name',
  'partition_id',
  'consumer_group_id',
  'queue_id',
  'producer_id',
  'application_id',
  'broker_id',
  'name',
  'id',
  'kind',
  'from',
  'to',
];

const MARK = Symbol('last known');

interface Mark {
  /** The object as the server has sent it; undefined for a row that the server has left out. */
  readonly sent: Fields | undefined;
  /** For each filled field, the Unix ms of the last response that had it. */
  readonly timesMs: Readonly<Record<string, number>>;
}

interface Fields {
  readonly [name: string]: unknown;
  readonly [MARK]?: Mark;
}

/** A response with the Unix ms of its arrival. */
export interface Received<T> {
  readonly data: T;
  readonly atMs: number;
}

interface Filling {
  readonly lacks: ReadonlySet<string>;
  readonly atMs: number;
}

/** Returns a response whose missing parts are filled with their last known values. */
export function withLastKnown<T>(response: T, before: Received<T> | undefined): T {
  const lacks = new Set(passingGaps(response).flatMap((gap) => gap.lacks ?? []));
  if (lacks.size === 0 || !isFields(response) || !isFields(before?.data)) return response;
  return fill(response, before.data, { lacks, atMs: before.atMs }) as T;
}

/** Returns the gaps of a response, which name its missing parts, as far as they are temporary. */
export function passingGaps(response: unknown): readonly Gap[] {
  const gaps = isFields(response) ? response['gaps'] : undefined;
  return Array.isArray(gaps) ? gaps.filter((gap: Gap) => gap.lacks !== undefined) : [];
}

/** Whether a response says that its list may be missing rows. */
export function lacksRows(response: unknown): boolean {
  return passingGaps(response).some(({ lacks }) => lacks?.includes('data'));
}

/**
 * Returns the Unix ms at which a field was last known, if it was filled from an earlier response; otherwise undefined.
 * Without a field, it returns the earliest such time of the object.
 */
export function knownAtMs<T>(owner: T, field?: keyof T & string): number | undefined {
  const timesMs = isFields(owner) ? owner[MARK]?.timesMs : undefined;
  return timesMs && (field === undefined ? Math.min(...Object.values(timesMs)) : timesMs[field]);
}

/**
 * Returns an object without the values that were filled in from earlier responses; undefined for a row that the last
 * response has left out.
 */
export function asSent<T>(owner: T): T | undefined {
  const mark = isFields(owner) ? owner[MARK] : undefined;
  return mark === undefined ? owner : (mark.sent as T | undefined);
}

function fill(sent: Fields | undefined, old: Fields, filling: Filling): Fields {
  const filled = new Map(Object.entries(sent ?? old));
  const timesMs = new Map<string, number>();
  for (const [name, value] of filled) {
    const earlier = old[name] ?? null;
    const isLacking = filling.lacks.has(name);
    if (sent === undefined || (isLacking && value === null && earlier !== null)) {
      filled.set(name, earlier);
      timesMs.set(name, old[MARK]?.timesMs[name] ?? filling.atMs);
    } else if (isRows(value) && isRows(earlier)) filled.set(name, fillRows(value, earlier, { ...filling, isLacking }));
  }
  return {
    ...Object.fromEntries(filled),
    ...(timesMs.size > 0 && { [MARK]: { sent, timesMs: Object.fromEntries(timesMs) } }),
  };
}

function fillRows(
  sent: readonly Fields[],
  old: readonly Fields[],
  filling: Filling & { readonly isLacking: boolean },
): Fields[] {
  const left = new Map(old.map((row) => [identityOf(row), row]));
  const rows = sent.map((row) => {
    const earlier = left.get(identityOf(row));
    left.delete(identityOf(row));
    return earlier === undefined ? row : fill(row, earlier, filling);
  });
  return filling.isLacking ? [...rows, ...[...left.values()].map((row) => fill(undefined, row, filling))] : rows;
}

function identityOf(row: Fields): string {
  return JSON.stringify(IDENTITY.map((name) => String(row[name])));
}

function isRows(value: unknown): value is readonly Fields[] {
  return Array.isArray(value) && value.every((row) => isFields(row) && IDENTITY.some((name) => name in row));
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}
