import { type ConnectRecord, type RawConfig, RetriableError, SourceDriver, type SourceOffset } from '@moldau/connect';
import { postgresCdcSource } from '@moldau/connectors';
import { expect } from 'vitest';
import { type DatabaseServer, PASSWORD, USER } from '../../support/databases.ts';
import { until } from '../../support/until.ts';

export const READ_MS = 30_000;
export const TABLE = 'CREATE TABLE t (id int PRIMARY KEY, v text)';
export const PARTITIONED = `${TABLE} PARTITION BY RANGE (id); CREATE TABLE t1 PARTITION OF t FOR VALUES FROM (0) TO (10)`;
export const ONLY_T: RawConfig = { 'table.include.list': 'public.t' };
/** Rows may vanish without events. */
export const KEEPS_ROWS: RawConfig = { 'skipped.operations': 't' };
/** The publication `p` is the user's. */
export const OWN: RawConfig = { 'publication.autocreate.mode': 'disabled' };

type Row = Readonly<Record<string, unknown>> | null;

export const eventOf = (record: ConnectRecord | undefined): { op: string; before: Row; after: Row } =>
  record?.value as unknown as ReturnType<typeof eventOf>;

/** A task of change capture with the slot `s` and the publication `p`. */
export class Capture extends SourceDriver {
  readonly #server: DatabaseServer;

  constructor(server: DatabaseServer, config: RawConfig = {}, offsets: readonly SourceOffset[] = []) {
    const settings = {
      ...{ 'database.hostname': '127.0.0.1', 'database.port': String(server.port), 'database.dbname': 'postgres' },
      ...{ 'database.user': USER, 'database.password': PASSWORD, 'slot.name': 's', 'publication.name': 'p' },
      ...{ 'topic.prefix': 'db', 'heartbeat.interval.ms': '20', 'tombstones.on.delete': 'false' },
    };
    super(postgresCdcSource, { ...settings, ...config }, { offsets });
    this.#server = server;
  }

  /** All events so far, each as `TABLE OP KEY`. */
  get events(): string[] {
    return this.records.map(
      (each) => `${each.topic.split('.')[2]} ${eventOf(each).op} ${Object.values(each.key ?? {})}`,
    );
  }

  until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    return until(what, () => this.readFor(5).then(holds), { pollMs: 20 });
  }

  async streaming(): Promise<this> {
    await this.until('the snapshot is read', () =>
      Object.keys(this.offsets[0]?.offset ?? { snapshot_table: 0 }).every((name) => !name.endsWith('_table')),
    );
    return this;
  }

  delivers(event: string): Promise<void> {
    return this.until(`the task delivers ${event}`, () => this.events.includes(event));
  }

  warns(pattern: RegExp): Promise<void> {
    return this.until(`the task warns ${pattern}`, () => this.status.warnings.some((text) => pattern.test(text)));
  }

  async fails(pattern: RegExp): Promise<void> {
    const error = await this.readFor(READ_MS).catch((error) => error);
    expect(String(error)).toMatch(pattern);
    expect(error).not.toBeInstanceOf(RetriableError);
    await this.pause();
  }

  /** Stops the task, and waits until the next one can have the slot. */
  async pause(): Promise<void> {
    await this.stop();
    await untilReleased(this.#server, 's');
  }
}

export function untilReleased(server: DatabaseServer, slots = '%'): Promise<void> {
  const inUse = `SELECT FROM pg_replication_slots WHERE active AND slot_name LIKE '${slots}'`;
  return until('no slot is in use', async () => (await server.sql(inUse)).length === 0);
}
