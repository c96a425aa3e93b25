import { RetriableError } from '@moldau/connect';
import { PAGE_BYTES_MAX } from '../sql/database.ts';
import { POSTGRES, type PostgresDatabase, postgresError } from '../sql/drivers/postgres.ts';
import { decodeMessage, type Message, POSTGRES_EPOCH_MS } from './pgoutput.ts';
import { formatLsn } from './position.ts';

/** The server ends a connection that is silent for `wal_sender_timeout`, also while we do not read. */
const STATUS_INTERVAL_MS = 1000;

export interface StreamOptions {
  readonly slot: string;
  readonly publication: string;
  readonly lsn: bigint;
  readonly silenceMsMax: number;
  /** An idle stream has a message at least this often. */
  readonly idleMsMax: number;
}

/** The messages of a slot. While a page of them waits, the socket is not read, and the server waits. */
export class ReplicationStream {
  readonly #database: PostgresDatabase;
  #queue: Message[] = [];
  #taken = 0;
  #queuedBytes = 0;
  #receivedLsn = 0n;
  #confirmedLsn = 0n;
  #heardMs = performance.now();
  #failure: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;

  /** Takes a connection for replication. Closing that ends the stream. */
  constructor(database: PostgresDatabase) {
    this.#database = database;
  }

  /** Resolves when the slot is ours. The server starts at `lsn`, or silently later if the slot is ahead. */
  async start({ slot, publication, lsn, silenceMsMax, idleMsMax }: StreamOptions): Promise<void> {
    const { client } = this.#database;
    const timer = setInterval(() => this.#tick(silenceMsMax), Math.min(idleMsMax, STATUS_INTERVAL_MS));
    client.connection.once('replicationStart', () => this.#wake?.());
    client.connection.on('copyData', ({ chunk }: { chunk: Buffer }) => this.#receive(chunk));
    // Commands of replication take no parameters. In their strings only the quote is special.
    const names = POSTGRES.quote(publication).replaceAll("'", "''");
    const options = `proto_version '1', publication_names '${names}'`;
    client
      .query(`START_REPLICATION SLOT ${POSTGRES.quote(slot)} LOGICAL ${formatLsn(lsn)} (${options})`)
      .finally(() => clearInterval(timer))
      .then(
        () => this.fail(new RetriableError('PostgreSQL ended the replication stream.')),
        (error: unknown) => this.fail(postgresError(error)),
      );
    await this.wait();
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

  /** Resolves when a message has arrived. The server answers each status, so an idle stream has them too. */
  async wait(): Promise<void> {
    if (this.#queue.length === 0 && this.#failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Lets the server forget the transactions before `lsn`. */
  confirm(lsn: bigint): void {
    if (lsn <= this.#confirmedLsn) return;
    this.#confirmedLsn = lsn;
    this.#sendStatus({ flushedLsn: lsn, isReplyWanted: false });
  }

  #receive(bytes: Buffer): void {
    if (this.#failure !== undefined) return;
    let message: Message | undefined;
    try {
      // pg reuses the bytes, so they are decoded at once.
      message = decodeMessage(bytes);
    } catch (error) {
      this.fail(error);
    }
    if (message === undefined) return;
    this.#heardMs = performance.now();
    if (message.type === 'keepalive') {
      if (message.lsn > this.#receivedLsn) this.#receivedLsn = message.lsn;
      // A server that shuts down asks until the flushed position is its end. Without one it takes the received position.
      if (message.isReplyWanted) this.#sendStatus({ flushedLsn: 0n, isReplyWanted: false });
    }
    this.#queue.push(message);
    this.#queuedBytes += bytes.length;
    if (this.#queuedBytes >= PAGE_BYTES_MAX) this.#database.client.connection.stream.pause();
    this.#wake?.();
  }

  #tick(silenceMsMax: number): void {
    if (this.#queuedBytes >= PAGE_BYTES_MAX) this.#heardMs = performance.now();
    if (performance.now() - this.#heardMs > silenceMsMax) {
      this.fail(new RetriableError(`PostgreSQL has sent nothing for ${silenceMsMax} ms.`));
    } else this.#sendStatus({ flushedLsn: this.#confirmedLsn, isReplyWanted: true });
  }

  /**
   * Sends a status update. CopyData 'd' length:4, then 'r' received:8 flushed:8 applied:8 time:8 isReplyWanted:1. Only
   * `flushed` moves the slot.
   */
  #sendStatus({ flushedLsn, isReplyWanted }: { flushedLsn: bigint; isReplyWanted: boolean }): void {
    const { stream } = this.#database.client.connection;
    if (this.#failure !== undefined || !stream.writable) return;
    const status = Buffer.alloc(39);
    status.write('d');
    status.writeUInt32BE(status.length - 1, 1);
    status.write('r', 5);
    const micros = BigInt(Date.now() - POSTGRES_EPOCH_MS) * 1000n;
    for (const [index, value] of [this.#receivedLsn, flushedLsn, flushedLsn, micros].entries()) {
      status.writeBigUInt64BE(value, 6 + 8 * index);
    }
    status.writeUInt8(Number(isReplyWanted), 38);
    stream.write(status);
  }

  /** Makes `wait` throw. The first error counts. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#wake?.();
  }
}
