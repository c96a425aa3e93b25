import { RetriableError } from '@moldau/connect';
import { PAGE_BYTES_MAX } from '../sql/database.ts';
import { POSTGRES, PostgresDatabase, postgresError } from '../sql/drivers/postgres.ts';
import type { Server } from '../sql/server.ts';
import { decodeMessage, type Message, POSTGRES_EPOCH_MS } from './pgoutput.ts';
import { formatLsn } from './position.ts';
import { stateOf } from './transaction.ts';

/** The server ends a connection that is silent for `wal_sender_timeout`, also while we do not read. */
const STATUS_INTERVAL_MS = 1000;

export const REPLICATION_ADVICE =
  'The user needs the right to replicate: ALTER ROLE ... REPLICATION, or on RDS and Aurora GRANT rds_replication TO ...';

export interface StreamOptions {
  readonly slot: string;
  readonly publication: string;
  readonly lsn: bigint;
  readonly silenceMsMax: number;
  /** An idle stream has a message at least this often. */
  readonly idleMsMax: number;
}

interface StreamListener {
  /** Called when the stream has got its slot, or a message. */
  onChange(): void;
  onError(error: unknown): void;
}

/** The messages of a slot on one connection. While a page of them waits, the socket is not read, and the server waits. */
export class ReplicationStream {
  hasSlot = false;
  /** Where another stream continues after the whole transactions that this one has received. */
  resumeLsn = 0n;
  /** The time that the server took to decode the WAL before the start. Undefined while it does. */
  startupMs: number | undefined;
  readonly #database: PostgresDatabase;
  readonly #listener: StreamListener;
  #queue: Message[] = [];
  #taken = 0;
  #queuedBytes = 0;
  /** The first messages of a transaction. They wait for its end, or the reader would make a batch of each. */
  #arriving: Message[] = [];
  #arrivingBytes = 0;
  #receivedLsn = 0n;
  #startedMs = 0;
  #heardMs = 0;
  #isInTransaction = false;
  #isEnding = false;
  #isClosed = false;

  /** Takes a connection for replication. */
  constructor(database: PostgresDatabase, listener: StreamListener) {
    this.#database = database;
    this.#listener = listener;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  /** Whether it discards further messages, after `endAfterTransaction`. */
  get hasEnded(): boolean {
    return this.#isEnding && !this.#isInTransaction;
  }

  /** Asks for the slot. The server starts at `lsn`, or silently later if the slot is ahead. */
  start({ slot, publication, lsn, silenceMsMax, idleMsMax }: StreamOptions): void {
    const { client } = this.#database;
    this.resumeLsn = lsn;
    this.#startedMs = performance.now();
    this.#heardMs = this.#startedMs;
    const timer = setInterval(() => this.#tick(silenceMsMax), Math.min(idleMsMax, STATUS_INTERVAL_MS));
    client.connection.once('replicationStart', () => {
      this.hasSlot = true;
      this.#listener.onChange();
    });
    client.connection.on('copyData', ({ chunk }: { chunk: Buffer }) => this.#receive(chunk));
    // Commands of replication take no parameters. In their strings only the quote is special.
    const names = POSTGRES.quote(publication).replaceAll("'", "''");
    const options = `proto_version '1', publication_names '${names}'`;
    client
      .query(`START_REPLICATION SLOT ${POSTGRES.quote(slot)} LOGICAL ${formatLsn(lsn)} (${options})`)
      .finally(() => clearInterval(timer))
      .then(
        () => this.#fail(new RetriableError('PostgreSQL ended the replication stream.')),
        (error: unknown) => this.#fail(this.hasSlot ? decodingError(error, slot) : postgresError(error)),
      );
  }

  /** Returns the next message, if one has arrived. */
  take(): Message | undefined {
    const message = this.#queue[this.#taken++];
    if (this.#taken >= this.#queue.length) {
      this.#queue = [];
      this.#taken = 0;
      this.#queuedBytes = 0;
      this.#database.client.connection.stream.resume();
    }
    return message;
  }

  /** Advances the slot. This is safe only in the case that slot-reader.ts describes. */
  reportFlushed(lsn: bigint): void {
    // The server keeps the positions of the last status, so the second withdraws the first.
    this.#send(
      Buffer.concat([statusOf({ receivedLsn: lsn, flushedLsn: lsn }), statusOf({ receivedLsn: this.#receivedLsn })]),
    );
  }

  endAfterTransaction(): void {
    this.#isEnding = true;
  }

  /** Gives up the slot. The messages that have arrived can still be taken. */
  close(): void {
    this.#isClosed = true;
    this.#database.close();
  }

  #receive(bytes: Buffer): void {
    this.#heardMs = performance.now();
    if (this.#isClosed || this.hasEnded) return;
    let message: Message | undefined;
    try {
      // pg reuses the bytes, so they are decoded at once.
      message = decodeMessage(bytes);
    } catch (error) {
      this.#fail(error);
    }
    if (message === undefined) return;
    if (message.type === 'begin') {
      this.#reach(message.commitLsn);
      this.#isInTransaction = true;
    } else if (message.type === 'commit') {
      this.#reach(message.endLsn);
      this.#isInTransaction = false;
    } else if (message.type === 'keepalive') {
      if (!this.#isInTransaction) this.#reach(message.lsn);
      if (message.lsn > this.#receivedLsn) this.#receivedLsn = message.lsn;
      // A server that shuts down asks until the flushed position is its end. Without one it takes the received position.
      if (message.isReplyWanted) this.#send(statusOf({ receivedLsn: this.#receivedLsn }));
    }
    this.#arriving.push(message);
    this.#arrivingBytes += bytes.length;
    const isEnd = message.type === 'commit' || message.type === 'keepalive';
    if (isEnd || this.#queuedBytes + this.#arrivingBytes >= PAGE_BYTES_MAX) this.#offer();
  }

  #offer(): void {
    for (const message of this.#arriving) this.#queue.push(message);
    this.#queuedBytes += this.#arrivingBytes;
    this.#arriving = [];
    this.#arrivingBytes = 0;
    if (this.#queuedBytes >= PAGE_BYTES_MAX) this.#database.client.connection.stream.pause();
    this.#listener.onChange();
  }

  #reach(lsn: bigint): void {
    if (lsn >= this.resumeLsn) {
      this.resumeLsn = lsn;
      this.startupMs ??= performance.now() - this.#startedMs;
    } else {
      // The first keepalive names the position of the slot, before the server has read the WAL up to there.
      this.startupMs = undefined;
    }
  }

  #tick(silenceMsMax: number): void {
    if (this.#queuedBytes >= PAGE_BYTES_MAX) this.#heardMs = performance.now();
    if (performance.now() - this.#heardMs > silenceMsMax) {
      this.#fail(new RetriableError(`PostgreSQL has sent nothing for ${silenceMsMax} ms.`));
    } else this.#send(statusOf({ receivedLsn: this.#receivedLsn, isReplyWanted: true }));
  }

  #send(bytes: Buffer): void {
    const { stream } = this.#database.client.connection;
    if (stream.writable) stream.write(bytes);
  }

  #fail(error: unknown): void {
    if (!this.#isClosed) this.#listener.onError(error);
  }
}

/** Opens a connection for replication. */
export async function openReplication(server: Server): Promise<PostgresDatabase> {
  try {
    return await PostgresDatabase.open(server, { isReplication: true });
  } catch (error) {
    if (error instanceof Error && stateOf(error) === '42501' && /wal ?sender/i.test(error.message))
      throw new Error(`${error.message}. ${REPLICATION_ADVICE}`, { cause: error.cause });
    if (stateOf(error) !== '08P01' || !String(error).includes('startup parameter')) throw error;
    throw new Error('This pool does not pass replication. Connect to the server itself.', { cause: error });
  }
}

/** Before PostgreSQL 18, a change from a time without the publication ends each stream, even if it exists now. */
function decodingError(cause: unknown, slot: string): unknown {
  const error = postgresError(cause);
  if (!(error instanceof Error) || stateOf(error) !== '42704') return error;
  const advice = `The slot ${slot} has changes from a time without it, which the server cannot decode. To give up all changes in the slot, drop it with pg_drop_replication_slot, and restart the task.`;
  return new Error(`${error.message}. ${advice}`, { cause });
}

/**
 * Returns a status update. CopyData 'd' length:4, then 'r' received:8 flushed:8 applied:8 time:8 isReplyWanted:1. Only
 * `flushed` moves the slot, and 0 stands for no position.
 */
function statusOf(fields: { receivedLsn: bigint; flushedLsn?: bigint; isReplyWanted?: boolean }): Buffer {
  const { receivedLsn, flushedLsn = 0n, isReplyWanted = false } = fields;
  const status = Buffer.alloc(39);
  status.write('d');
  status.writeUInt32BE(status.length - 1, 1);
  status.write('r', 5);
  const micros = BigInt(Date.now() - POSTGRES_EPOCH_MS) * 1000n;
  for (const [index, value] of [receivedLsn, flushedLsn, 0n, micros].entries()) {
    status.writeBigUInt64BE(value, 6 + 8 * index);
  }
  status.writeUInt8(Number(isReplyWanted), 38);
  return status;
}
