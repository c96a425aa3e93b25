/** The offset of change capture. */

import type { JsonObject } from '@moldau/connect';

/** How far the stream is delivered. */
export interface Position {
  /** All transactions whose commit record starts before this place in the WAL are delivered. */
  readonly lsn: bigint;
  /** Delivered changes of the transaction whose commit record starts exactly at `lsn`. */
  readonly changes: number;
}

/** How far the snapshot is delivered. It reads the tables in the order of their OIDs. */
export interface Cursor {
  /** Tables with a lower OID are delivered. */
  readonly table: number;
  /** The key of the last delivered row of this table, as snapshot.ts writes it. Absent before its first row. */
  readonly key?: string | undefined;
}

export interface Progress {
  /** The system identifier of the server. An offset that an operator sets may lack it. */
  readonly system: string | undefined;
  /** The timeline of the position, if it is known. */
  readonly timeline?: number | undefined;
  readonly position: Position;
  /** Absent after the first snapshot. */
  readonly cursor: Cursor | undefined;
  /** The cursor of a later snapshot, which reads rows that the stream did not bring. */
  readonly catchUp?: Cursor | undefined;
}

const LSN = /^([\dA-F]{1,8})\/([\dA-F]{1,8})$/i;

/** Returns the stored form. */
export function offsetOf({ system, timeline, position, cursor, catchUp }: Progress): JsonObject {
  return {
    ...(system !== undefined && { system }),
    ...(timeline !== undefined && { timeline }),
    lsn: formatLsn(position.lsn),
    changes: position.changes,
    ...(cursor !== undefined && { snapshot_table: cursor.table, snapshot_key: cursor.key ?? null }),
    ...(catchUp !== undefined && { catch_up_table: catchUp.table, catch_up_key: catchUp.key ?? null }),
  };
}

/** Reads the stored form. Throws if `checkOffset` finds a problem. */
export function progressOf(offset: JsonObject): Progress {
  const problem = checkOffset(offset);
  if (problem !== undefined) throw new Error(`The stored offset is invalid. ${problem}`);
  const { system, timeline, lsn, changes = 0 } = offset;
  const cursorOf = (prefix: string): Cursor | undefined => {
    const { [`${prefix}_table`]: table, [`${prefix}_key`]: key } = offset;
    return table === undefined ? undefined : { table: Number(table), key: typeof key === 'string' ? key : undefined };
  };
  return {
    system: system === undefined ? undefined : String(system),
    position: { lsn: parseLsn(String(lsn)), changes: Number(changes) },
    timeline: timeline === undefined ? undefined : Number(timeline),
    cursor: cursorOf('snapshot'),
    catchUp: cursorOf('catch_up'),
  };
}

/** Returns what is wrong with an offset. */
export function checkOffset({ lsn, ...counts }: JsonObject): string | undefined {
  if (!LSN.test(String(lsn))) return '`lsn` must be a place in the WAL, such as "0/16B3748".';
  const wrong = ['changes', 'timeline', 'snapshot_table', 'catch_up_table'].find(
    (name) => name in counts && !(Number.isSafeInteger(counts[name]) && Number(counts[name]) >= 0),
  );
  return wrong && `\`${wrong}\` must be a whole number from 0.`;
}

/** Whether a snapshot has delivered rows of a table, or has passed it. */
export function isBegun({ table, key }: Cursor, oid: number): boolean {
  return oid < table || (oid === table && key !== undefined);
}

/** Reads PostgreSQL's form of a place in the WAL. */
export function parseLsn(text: string): bigint {
  const [, high, low] = LSN.exec(text) ?? [];
  return (BigInt(`0x${high}`) << 32n) | BigInt(`0x${low}`);
}

/** Returns PostgreSQL's form of a place in the WAL. */
export function formatLsn(lsn: bigint): string {
  return `${(lsn >> 32n).toString(16)}/${BigInt.asUintN(32, lsn).toString(16)}`.toUpperCase();
}
