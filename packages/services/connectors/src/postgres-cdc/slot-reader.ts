/**
 * Reads a slot and advances it, without becoming a synchronous standby.
 *
 * A reader normally advances its slot by reporting a flushed position. But PostgreSQL takes each reader that has such a
 * position for a standby (SyncRepGetCandidateStandbys), and `*` in `synchronous_standby_names` matches every name. Commits
 * would wait for the connector, or count as replicated when only the connector has them. So there are two ways:
 *
 * - The setting is empty. The stream reports the position, and withdraws it in the same write. The setting is read after the
 *   position is chosen, so even if it changes just then, the report covers only commits that needed no standby.
 * - The setting has any value. Commits may be waiting, and the names may change at any time, so the stream reports nothing.
 *   It ends between two transactions, SQL advances the slot, and a new stream continues.
 */

import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Semaphore } from '@moldau/base';
import { RetriableError } from '@moldau/connect';
import type { Statement } from '../sql/database.ts';
import { PostgresDatabase, postgresError } from '../sql/drivers/postgres.ts';
import type { Message } from './pgoutput.ts';
import { openReplication, ReplicationStream } from './replication-stream.ts';
import { lossError, readSlot, readSystem, slotLoss } from './slot.ts';
import { advanceSlot, withSlotLock } from './slot-advance.ts';
import { monitorSlot } from './slot-monitor.ts';
import type { Session } from './start.ts';

/** Time between two reports of a flushed position. Each costs a query. */
const REPORT_GAP_MS = 1000;
/** For a new stream the server decodes the WAL of the slot again. The stream then runs this many times as long as that took. */
const RENEWAL_GAP_FACTOR = 20;
/** The slot holds the WAL of this time. */
const RENEWAL_GAP_MS_MAX = 300_000;

export class SlotReader {
  readonly #session: Session;
  readonly #closed = new AbortController();
  readonly #events = new EventEmitter();
  /** The monitor and the advances take turns on the control connection. */
  readonly #turns = new Semaphore(1);
  #control: PostgresDatabase | undefined;
  /** The stream whose messages are taken. */
  #stream: ReplicationStream;
  /** The stream that has the slot. It becomes `#stream` when that has no messages left. */
  #newest: ReplicationStream;
  #confirmedLsn = 0n;

  constructor(session: Session, replication: PostgresDatabase) {
    this.#session = session;
    this.#stream = this.#streamOn(replication);
    this.#newest = this.#stream;
  }

  /** Resolves when the slot is ours. Throws if it lacks changes after `lsn`. */
  async start(lsn: bigint): Promise<void> {
    const { context, rules } = this.#session;
    const control = this.#unlessClosed(await PostgresDatabase.open(rules.server, {}));
    this.#control = control;
    // A server that shuts down ends this connection, and then waits for the stream, which a stalled task does not read.
    control.client.on('error', (error) => this.close(postgresError(error)));
    await withSlotLock(control, rules.slot, () => this.#startNewest(control, lsn)).catch((error: unknown) =>
      this.close(error),
    );
    this.#closed.signal.throwIfAborted();
    const query = (statement: Statement) => this.#turns.run(() => control.query(statement));
    monitorSlot({ query }, context, rules).catch((error: unknown) => this.close(error));
    this.#keepAdvancing(control).catch((error: unknown) => this.close(error));
  }

  /** Returns the next message, if one has arrived. */
  take(): Message | undefined {
    const message = this.#stream.take();
    if (this.#stream.isEmpty) this.#events.emit('change');
    return message;
  }

  /** Resolves when a message has arrived. The server answers each status, so an idle stream has them too. */
  wait(): Promise<void> {
    return this.#until(() => !this.#stream.isEmpty);
  }

  /** Lets the server forget the transactions before `lsn` soon. */
  confirm(lsn: bigint): void {
    if (lsn > this.#confirmedLsn) this.#confirmedLsn = lsn;
    this.#events.emit('change');
  }

  /** Closes the connections, and makes `wait` throw. The first error counts. */
  close(error?: unknown): void {
    if (this.#closed.signal.aborted) return;
    this.#closed.abort(error);
    this.#newest.close();
    this.#control?.close();
    this.#events.emit('change');
  }

  async #keepAdvancing(control: PostgresDatabase): Promise<never> {
    const { checkIntervalMs } = this.#session.rules;
    const { signal } = this.#closed;
    for (let lsn = 0n; ; ) {
      await this.#until(() => this.#confirmedLsn > lsn);
      lsn = this.#confirmedLsn;
      const { rows } = await this.#turns.run(() => control.query({ sql: 'SHOW synchronous_standby_names' }));
      if (rows[0]?.[0] === '') {
        this.#stream.reportFlushed(lsn);
        this.#session.context.warn('advance', undefined);
        await sleep(Math.min(checkIntervalMs, REPORT_GAP_MS), undefined, { signal });
      } else {
        const advanceMs = await this.#renew(control);
        await sleep(checkIntervalMs, undefined, { signal });
        await this.#until(() => this.#stream.startupMs !== undefined);
        const gapMs = Math.min(RENEWAL_GAP_FACTOR * (advanceMs + (this.#stream.startupMs ?? 0)), RENEWAL_GAP_MS_MAX);
        await sleep(Math.max(0, gapMs - checkIntervalMs), undefined, { signal });
      }
    }
  }

  /** Advances the slot between two streams. Returns the time in ms that the advance itself took. */
  async #renew(control: PostgresDatabase): Promise<number> {
    const { slot } = this.#session.rules;
    const old = this.#stream;
    old.endAfterTransaction();
    await this.#until(() => old.hasEnded);
    const advanceMs = await this.#turns.run(() =>
      withSlotLock(control, slot, async () => {
        const startMs = performance.now();
        old.close();
        await advanceSlot(control, this.#session, this.#confirmedLsn);
        const elapsedMs = performance.now() - startMs;
        await this.#reconnect();
        await this.#startNewest(control, old.resumeLsn);
        return elapsedMs;
      }),
    );
    await this.#until(() => old.isEmpty);
    this.#stream = this.#newest;
    this.#events.emit('change');
    return advanceMs;
  }

  async #reconnect(): Promise<void> {
    const { rules, system } = this.#session;
    const replication = this.#unlessClosed(await openReplication(rules.server));
    this.#newest = this.#streamOn(replication);
    const { id, timeline } = await readSystem(replication);
    if (id !== system.id || timeline !== system.timeline)
      throw new RetriableError('The server was promoted or replaced. The task starts again, and checks its offset.');
  }

  async #startNewest(control: PostgresDatabase, lsn: bigint): Promise<void> {
    const { server, slot, publication, checkIntervalMs } = this.#session.rules;
    this.#newest.start({
      slot,
      publication: publication.name,
      lsn,
      silenceMsMax: server.queryTimeoutMs,
      idleMsMax: checkIntervalMs,
    });
    await this.#until(() => this.#newest.hasSlot);
    // Until now another client could move the slot.
    const loss = slotLoss(slot, await readSlot(control, slot), lsn);
    if (loss === undefined) return;
    // The next start of the task does what `snapshot.mode` says about a loss.
    throw this.#newest === this.#stream ? lossError(loss) : new RetriableError(loss);
  }

  #streamOn(replication: PostgresDatabase): ReplicationStream {
    return new ReplicationStream(replication, {
      onChange: () => this.#events.emit('change'),
      onError: (error) => this.close(error),
    });
  }

  #unlessClosed(connection: PostgresDatabase): PostgresDatabase {
    if (this.#closed.signal.aborted) connection.close();
    this.#closed.signal.throwIfAborted();
    return connection;
  }

  async #until(holds: () => boolean): Promise<void> {
    const { signal } = this.#closed;
    while (!signal.aborted && !holds()) await once(this.#events, 'change');
    signal.throwIfAborted();
  }
}
