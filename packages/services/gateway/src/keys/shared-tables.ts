import { MoldauError, type Table } from '@moldau/client';
import { type Caller, HttpError } from '@moldau/http';
import { Slots } from '../app/slots.ts';

/** Together they have 1 GiB of rows at most. */
const TABLES_MAX = 64;
const TABLE_BYTES_MAX = 16 * 1024 * 1024;

interface Shared {
  readonly opening: Promise<Table>;
  readonly unused: AbortController;
  streams: number;
}

/**
 * The tables that streams follow. The streams of one caller share the table of a topic, and it ends with the last of them.
 * It is read with that caller's login, so the brokers end it when they revoke the right.
 */
export class SharedTables {
  readonly slots: Slots = new Slots(TABLES_MAX, 'tables');
  readonly #byCaller = new WeakMap<Caller, Map<string, Shared>>();

  /** Returns a table with all writes before the call, and keeps it until the signal aborts. @throws HttpError, MoldauError */
  async join({ caller, topic, until, onCloseFailure }: Joining): Promise<Table> {
    if (until.aborted) throw new MoldauError('ABORTED', 'the request is over');
    const tables = this.#byCaller.getOrInsertComputed(caller, () => new Map());
    const shared = tables.getOrInsertComputed(topic, () => this.#open(caller, topic));
    const forget = (): void => {
      if (tables.get(topic) === shared) tables.delete(topic);
    };
    const leave = (): void => {
      if (--shared.streams > 0) return;
      forget();
      shared.unused.abort();
      // Its streams have got a failure of the opening.
      shared.opening
        .then(
          (table) => table.close(),
          () => undefined,
        )
        .catch(onCloseFailure);
    };
    shared.streams++;
    until.addEventListener('abort', leave, { once: true });
    try {
      const table = await shared.opening;
      // This also asks the brokers for the right to read, which a table that is open has checked only earlier.
      await table.caughtUp({ signal: until });
      return table;
    } catch (error) {
      if (!until.aborted) forget();
      throw tableRejection(error);
    }
  }

  #open(caller: Caller, topic: string): Shared {
    const unused = new AbortController();
    const { signal } = unused;
    this.slots.take(signal);
    const opening = caller.clientWithRoom(signal).table(topic, { bytesMax: TABLE_BYTES_MAX, signal });
    return { opening, unused, streams: 0 };
  }
}

interface Joining {
  readonly caller: Caller;
  readonly topic: string;
  readonly until: AbortSignal;
  readonly onCloseFailure: (error: unknown) => void;
}

/** Replaces the client's advice for a full table, which a caller of the gateway cannot follow. */
export function tableRejection(cause: unknown): unknown {
  if (!(cause instanceof MoldauError && cause.code === 'TABLE_FULL')) return cause;
  const message = `the rows of topic ${cause.topic} need more than the ${TABLE_BYTES_MAX / 2 ** 20} MiB of a table: read single keys, or follow its partitions`;
  return new HttpError(422, cause.code, message, { cause });
}
