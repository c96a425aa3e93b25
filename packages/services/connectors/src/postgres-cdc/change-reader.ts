import { assert, present, unreachable } from '@moldau/base';
import { bytesOf, PAGE_BYTES_MAX } from '../sql/database.ts';
import { withLargeValues } from './large-values.ts';
import type { Message, Relation, RowMessage, Tuple } from './pgoutput.ts';
import type { Position } from './position.ts';
import { dottedName } from './rules.ts';
import type { SlotReader } from './slot-reader.ts';
import type { Session } from './start.ts';
import { type Table, tableOf } from './table.ts';

/** One event: a row that was read, created, updated or deleted, or a truncated table. */
export interface Change {
  readonly op: 'r' | 'c' | 'u' | 'd' | 't';
  readonly table: Table;
  readonly lsn: bigint;
  /** When it was committed, or read by the snapshot. */
  readonly transaction: { readonly timeMs: number; readonly xid?: number };
  readonly before?: Tuple | undefined;
  readonly after?: Tuple | undefined;
  /** Whether `before` has only the key, and nulls for the other columns. */
  readonly isKeyOnly?: boolean;
  /** Whether that is so although the table has REPLICA IDENTITY FULL. Consumers would take the nulls for values. */
  readonly isMisleading?: boolean;
  /** An update of the key is a delete and a create. Each has the row of the other here. */
  readonly counterpart?: Tuple;
}

interface StreamedTable extends Table {
  /** The columns of `message.key.columns`, as indexes. */
  readonly customKey: readonly number[];
}

/** Turns the messages of a stream into changes, and counts how far it has come. */
export class ChangeReader {
  readonly #stream: SlotReader;
  readonly #session: Session;
  /** The tables by their id; null for one that is not captured. */
  readonly #tables = new Map<number, StreamedTable | null>();
  /** The relation of the last message. That of a partition comes right before its first change, which names the root. */
  #described: Relation | undefined;
  /** Roots with a partition whose replica identity is not FULL. */
  readonly #mixedRoots = new Set<number>();
  #position: Position;
  #transaction: { readonly timeMs: number; readonly xid: number; changes: number } | undefined;

  constructor(stream: SlotReader, position: Position, session: Session) {
    this.#stream = stream;
    this.#position = position;
    this.#session = session;
  }

  /** The position after the changes that `read` has returned. */
  get position(): Position {
    return this.#position;
  }

  /** Waits for messages, and returns their changes, which may be none. Stops when the position reaches `endLsn`. */
  async read(countMax: number, endLsn?: bigint): Promise<Change[]> {
    await this.#stream.wait();
    const changes: Change[] = [];
    // The stream's buffer does not bound the values that are read from tables.
    let readBytes = 0;
    while (changes.length < countMax && (endLsn === undefined || this.#position.lsn < endLsn)) {
      const message = this.#stream.take();
      if (message === undefined) break;
      if (message.type === 'relation') {
        await this.#describe(message.relation);
        continue;
      }
      for (const change of this.#apply(message)) {
        const whole = change.op === 'c' && change.after?.includes(undefined) ? await this.#completed(change) : change;
        if (whole !== change) readBytes += bytesOf(whole.after?.map((cell) => cell ?? null) ?? []);
        changes.push(whole);
      }
      if (readBytes >= PAGE_BYTES_MAX) break;
    }
    return changes;
  }

  async #describe(relation: Relation): Promise<void> {
    const { database, rules, watch } = this.#session;
    this.#described = relation;
    watch.notice(relation);
    const names = relation.columns.map(({ name }) => name);
    const customKey = rules.customKeyOf(relation, names).map((name) => names.indexOf(name));
    this.#tables.set(
      relation.oid,
      rules.isCaptured(relation) ? { ...(await tableOf(database, relation)), customKey } : null,
    );
  }

  async #completed(change: Change): Promise<Change> {
    const { context, database } = this.#session;
    const after = await withLargeValues(database, change.table, change.after ?? []);
    if (after !== undefined) return { ...change, after };
    context.warn(
      'large',
      `A row of ${dottedName(change.table)} lacks a large value under its new key. Set REPLICA IDENTITY FULL.`,
    );
    return change;
  }

  #apply(message: Exclude<Message, { type: 'relation' }>): Change[] {
    switch (message.type) {
      case 'keepalive':
        // Between transactions it says that the server has sent all that committed before.
        if (this.#transaction === undefined) this.#advance(message.lsn);
        return [];
      case 'begin':
        assert(message.commitLsn >= this.#position.lsn, 'transactions arrive in the order of their commits');
        this.#advance(message.commitLsn);
        this.#transaction = { timeMs: message.timeMs, xid: message.xid, changes: 0 };
        return [];
      case 'commit':
        this.#advance(message.endLsn);
        this.#transaction = undefined;
        return [];
      case 'row':
      case 'truncate':
        if (message.type === 'row' && this.#described?.isFull === false && this.#described.oid !== message.oid) {
          this.#mixedRoots.add(message.oid);
        }
        this.#described = undefined;
        return this.#changesOf(message);
      default:
        return unreachable(message);
    }
  }

  #advance(lsn: bigint): void {
    if (lsn > this.#position.lsn) this.#position = { lsn, changes: 0 };
  }

  /**
   * Returns the changes of a message that are new. The server repeats a transaction from its start. The count includes
   * other tables, so a new filter does not shift it.
   */
  #changesOf(message: Extract<Message, { type: 'row' | 'truncate' }>): Change[] {
    const transaction = present(this.#transaction, 'the transaction of a change');
    if (++transaction.changes <= this.#position.changes) return [];
    this.#position = { lsn: this.#position.lsn, changes: transaction.changes };
    const { lsn } = message;
    if (message.type === 'row') {
      const table = this.#tableOf(message.oid);
      return table === null ? [] : rowChanges({ table, lsn, transaction }, message, this.#mixedRoots.has(message.oid));
    }
    return message.oids.flatMap((oid): Change[] => {
      const table = this.#tableOf(oid);
      if (table === null) return [];
      this.#session.watch.noticeTruncate(oid, lsn);
      return [{ table, lsn, transaction, op: 't' }];
    });
  }

  #tableOf(oid: number): StreamedTable | null {
    const table = this.#tables.get(oid);
    assert(table !== undefined, 'a table is described before its changes');
    return table;
  }
}

function rowChanges(
  facts: Pick<Change, 'lsn' | 'transaction'> & { readonly table: StreamedTable },
  message: RowMessage,
  isMixed: boolean,
): Change[] {
  const { before } = message;
  const { table, lsn, transaction } = facts;
  const { key, customKey } = table;
  if (before === undefined)
    return [{ table, lsn, transaction, op: message.isInsert ? 'c' : 'u', after: message.after }];
  // The server marks the old row by the identity of the root, but fills it by that of the partition.
  const isMisleading =
    isMixed &&
    !message.isKeyOnly &&
    before.length > key.length &&
    key.length > 0 &&
    before.every((cell, at) => cell === null || key.includes(at));
  const isKeyOnly = message.isKeyOnly || isMisleading;
  const deleted: Change = { ...facts, op: 'd', before, isKeyOnly, isMisleading };
  if (message.after === undefined) return [deleted];
  // The old row has the large values that the update did not change, or at least those of the key.
  const after = message.after.map((cell, at) => (cell === undefined ? (before[at] ?? undefined) : cell));
  const isSame = (at: number): boolean => before[at] === after[at];
  if (key.every(isSame) && (isKeyOnly || customKey.every(isSame))) {
    return [{ ...facts, op: 'u', before: isKeyOnly ? undefined : before, after }];
  }
  return [
    { ...deleted, counterpart: after },
    { ...facts, op: 'c', after, counterpart: before },
  ];
}
