import { assert, present, unreachable } from '@moldau/base';
import type { Database, TableName } from '../sql/database.ts';
import type { Message, RowMessage, Tuple } from './pgoutput.ts';
import type { Position } from './position.ts';
import type { ReplicationStream } from './replication-stream.ts';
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
  /** An update of the key is a delete and a create. Each has the row of the other here. */
  readonly counterpart?: Tuple;
}

/** Turns the messages of a stream into changes, and counts how far it has come. */
export class ChangeReader {
  readonly #stream: ReplicationStream;
  readonly #catalog: Database;
  readonly #isCaptured: (table: TableName) => boolean;
  /** The tables by their id; null for one that is not captured. */
  readonly #tables = new Map<number, Table | null>();
  #position: Position;
  #transaction: { readonly timeMs: number; readonly xid: number; changes: number } | undefined;

  constructor(
    stream: ReplicationStream,
    options: { catalog: Database; position: Position; isCaptured: (table: TableName) => boolean },
  ) {
    this.#stream = stream;
    this.#catalog = options.catalog;
    this.#position = options.position;
    this.#isCaptured = options.isCaptured;
  }

  /** The position after the changes that `read` has returned. */
  get position(): Position {
    return this.#position;
  }

  /** Waits for messages, and returns their changes, which may be none. Stops when the position reaches `endLsn`. */
  async read(countMax: number, endLsn?: bigint): Promise<Change[]> {
    await this.#stream.wait();
    const changes: Change[] = [];
    while (changes.length < countMax && (endLsn === undefined || this.#position.lsn < endLsn)) {
      const message = this.#stream.take();
      if (message === undefined) break;
      if (message.type === 'relation') {
        const { relation } = message;
        this.#tables.set(relation.oid, this.#isCaptured(relation) ? await tableOf(this.#catalog, relation) : null);
      } else changes.push(...this.#apply(message));
    }
    return changes;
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
    return (message.type === 'row' ? [message.oid] : message.oids).flatMap((oid): Change[] => {
      const table = this.#tables.get(oid);
      assert(table !== undefined, 'a table is described before its changes');
      if (table === null) return [];
      const facts = { table, lsn: message.lsn, transaction };
      return message.type === 'row' ? rowChanges(facts, message) : [{ ...facts, op: 't' }];
    });
  }
}

function rowChanges(facts: Pick<Change, 'table' | 'lsn' | 'transaction'>, message: RowMessage): Change[] {
  const { before, isKeyOnly } = message;
  if (message.after === undefined) return [{ ...facts, op: 'd', before }];
  if (before === undefined) return [{ ...facts, op: message.isInsert ? 'c' : 'u', after: message.after }];
  // The old row has the large values that the update did not change, or at least those of the key.
  const after = message.after.map((cell, at) => (cell === undefined ? (before[at] ?? undefined) : cell));
  if (facts.table.key.every((at) => before[at] === after[at])) {
    return [{ ...facts, op: 'u', before: isKeyOnly ? undefined : before, after }];
  }
  return [
    { ...facts, op: 'd', before, counterpart: after },
    { ...facts, op: 'c', after, counterpart: before },
  ];
}
