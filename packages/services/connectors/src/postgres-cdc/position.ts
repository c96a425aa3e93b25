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
  readonly position: Position;
  /** Absent after the snapshot. */
  readonly cursor: Cursor | undefined;
}

const LSN = /^([\dA-F]{1,8})\/([\dA-F]{1,8})$/i;

/** Returns the stored form. */
export function offsetOf({ system, position, cursor }: Progress): JsonObject {
  return {
    ...(system !== undefined && { system }),
    lsn: formatLsn(position.lsn),
    changes: position.changes,
    ...(cursor !== undefined && { snapshot_table: cursor.table, snapshot_key: cursor.key ?? null }),
  };
}

/** Reads the stored form. Throws if `checkOffset` finds a problem. */
export function progressOf(offset: JsonObject): Progress {
  const problem = checkOffset(offset);
  if (problem !== undefined) throw new Error(`The stored offset is invalid. ${problem}`);
  const { system, lsn, changes = 0, snapshot_table: table, snapshot_key: key } = offset;
  return {
    system: system === undefined ? undefined : String(system),
    position: { lsn: parseLsn(String(lsn)), changes: Number(changes) },
    cursor: table === undefined ? undefined : { table: Number(table), key: typeof key === 'string' ? key : undefined },
  };
}

/** Returns what is wrong with an offset. */
export function checkOffset({ lsn, changes = 0, snapshot_table: table = 0 }: JsonObject): string | undefined {
  if (!LSN.test(String(lsn))) return '`lsn` must be a place in the WAL, such as "0/16B3748".';
  const areCounts = [changes, table].every((count) => Number.isSafeInteger(count) && Number(count) >= 0);
  return areCounts ? undefined : '`changes` and `snapshot_table` must be whole numbers from 0.';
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
