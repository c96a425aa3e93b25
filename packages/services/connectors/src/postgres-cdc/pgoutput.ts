/**
 * Decodes what a server sends during logical replication with version 1 of pgoutput. Numbers are big-endian, names end with
 * a zero byte, and times are microseconds since 2000.
 *
 *     keepalive  'k' walEnd:8 time:8 isReplyWanted:1
 *     data       'w' lsn:8 walEnd:8 time:8, then one of:
 *       begin     'B' commitLsn:8 time:8 xid:4
 *       commit    'C' flags:1 commitLsn:8 endLsn:8 time:8
 *       relation  'R' oid:4 schema name identity:1 count:2 (isKey:1 name type:4 modifier:4)*
 *       insert    'I' oid:4 'N' tuple
 *       update    'U' oid:4 ['K' or 'O' tuple] 'N' tuple
 *       delete    'D' oid:4 ('K' or 'O') tuple
 *       truncate  'T' count:4 flags:1 oid:4*
 *     tuple      count:2 ('n' null | 'u' unchanged | 't' length:4 text)*
 */

/** The columns of a row as text. A large value that an update did not change is not sent, and is undefined. */
export type Tuple = readonly (string | null | undefined)[];

export interface RelationColumn {
  readonly name: string;
  readonly isKey: boolean;
  readonly dataTypeID: number;
  readonly dataTypeModifier: number;
}

export interface Relation {
  readonly oid: number;
  readonly schema: string;
  readonly name: string;
  /** Whether the table has REPLICA IDENTITY FULL, which marks each column as a key. */
  readonly isFull: boolean;
  readonly columns: readonly RelationColumn[];
}

export interface RowMessage {
  readonly type: 'row';
  readonly lsn: bigint;
  readonly oid: number;
  readonly isInsert: boolean;
  /** Absent in an insert, and in an update that keeps the key unless the identity is full. */
  readonly before: Tuple | undefined;
  /** Whether `before` has only the key, and nulls for the other columns. */
  readonly isKeyOnly: boolean;
  /** Absent in a delete. */
  readonly after: Tuple | undefined;
}

export type Message =
  | { readonly type: 'keepalive'; readonly lsn: bigint; readonly isReplyWanted: boolean }
  | { readonly type: 'begin'; readonly commitLsn: bigint; readonly timeMs: number; readonly xid: number }
  | { readonly type: 'commit'; readonly endLsn: bigint }
  | { readonly type: 'relation'; readonly relation: Relation }
  | { readonly type: 'truncate'; readonly lsn: bigint; readonly oids: readonly number[] }
  | RowMessage;

/** Unix time of the year 2000. */
export const POSTGRES_EPOCH_MS = 946_684_800_000;

/** Returns undefined for the origin of a transaction and the name of a type. The result does not refer to `bytes`. */
export function decodeMessage(bytes: Buffer): Message | undefined {
  const reader = new Reader(bytes);
  const isKeepalive = reader.letter() === 'k';
  const lsn = reader.uint64();
  if (isKeepalive) return { type: 'keepalive', lsn, isReplyWanted: reader.skip(8).uint(1) === 1 };
  const tag = reader.skip(16).letter();
  switch (tag) {
    case 'B':
      return {
        type: 'begin',
        commitLsn: reader.uint64(),
        timeMs: Number(reader.uint64() / 1000n) + POSTGRES_EPOCH_MS,
        xid: reader.uint(4),
      };
    case 'C':
      return { type: 'commit', endLsn: reader.skip(9).uint64() };
    case 'R':
      return { type: 'relation', relation: readRelation(reader) };
    case 'I':
    case 'U':
    case 'D': {
      const oid = reader.uint(4);
      const first = reader.letter();
      const before = first === 'N' ? undefined : readTuple(reader);
      const after = tag === 'D' ? undefined : readTuple(reader.skip(before === undefined ? 0 : 1));
      return { type: 'row', lsn, oid, isInsert: tag === 'I', before, isKeyOnly: first === 'K', after };
    }
    case 'T': {
      const length = reader.uint(4);
      reader.skip(1);
      return { type: 'truncate', lsn, oids: Array.from({ length }, () => reader.uint(4)) };
    }
    case 'O':
    case 'Y':
      return undefined;
    default:
      throw new Error(`PostgreSQL sent the unknown replication message ${JSON.stringify(tag)}.`);
  }
}

function readRelation(reader: Reader): Relation {
  return {
    oid: reader.uint(4),
    schema: reader.name(),
    name: reader.name(),
    isFull: reader.letter() === 'f',
    columns: Array.from({ length: reader.uint(2) }, () => ({
      isKey: (reader.uint(1) & 1) === 1,
      name: reader.name(),
      dataTypeID: reader.uint(4),
      dataTypeModifier: reader.uint(4) | 0,
    })),
  };
}

function readTuple(reader: Reader): Tuple {
  const tuple: Tuple[number][] = [];
  for (let count = reader.uint(2); count > 0; count--) {
    const kind = reader.letter();
    tuple.push(kind === 'n' ? null : kind === 'u' ? undefined : reader.text(reader.uint(4)));
  }
  return tuple;
}

class Reader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  skip(length: number): this {
    this.#at += length;
    return this;
  }

  uint(length: number): number {
    return this.#bytes.readUIntBE(this.skip(length).#at - length, length);
  }

  uint64(): bigint {
    return this.#bytes.readBigUInt64BE(this.skip(8).#at - 8);
  }

  letter(): string {
    return String.fromCharCode(this.#bytes.readUInt8(this.#at++));
  }

  text(length: number): string {
    return this.#bytes.toString('utf8', this.#at, this.skip(length).#at);
  }

  name(): string {
    const name = this.text(this.#bytes.indexOf(0, this.#at) - this.#at);
    this.skip(1);
    return name;
  }
}
