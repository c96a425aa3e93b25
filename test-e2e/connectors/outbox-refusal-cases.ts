import { defineQueue, defineTopic, string } from '@moldau/client';
import { describe, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import type { DatabaseServer } from '../support/databases.ts';
import { NIGHTLY } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { READ_MS } from './change-capture/fixture.ts';
import { outboxFixture, textsOf } from './outbox-fixture.ts';
import { bootstrap, client, firstRecords, workerUrl } from './shared-worker.ts';

const INSERT = 'INSERT INTO moldau_outbox (topic, key, value)';
const WAITING = "SELECT string_agg(left(encode(value, 'escape'), 8), ' ' ORDER BY position) FROM moldau_outbox";

export function outboxRefusalCases(server: () => DatabaseServer): void {
  describe('outbox with refused rows', () => {
    const { outbox, cell, untilEmpty, command, create, migrate, transact } = outboxFixture(server);
    const untilWaiting = (values: string | null) => expect.poll(() => cell(WAITING), { timeout: READ_MS }).toBe(values);
    const reported = (text: string) =>
      expect
        .poll(async () => (await command('connect', 'status', '-o', 'json')).out, { timeout: READ_MS })
        .toContain(text);
    const createTopic = (name: string, configs = {}) => client.admin().createTopics([{ name, partitions: 1, configs }]);

    async function counter(name: string): Promise<number> {
      const text = await (await fetch(`${workerUrl}/metrics`)).text();
      return Number(new RegExp(`task_${name}_total\\{connector="outbox-postgres".*\\} (\\d+)`).exec(text)?.[1]);
    }

    test('PostgresOutboxSource: bad input holds up only its key, is reported, and waits until it is mended', async () => {
      await createTopic('profiles', { 'cleanup.policy': 'compact', 'max.message.bytes': '2000' });
      await create();
      await server().sql(`${INSERT} VALUES ('profiles', 'a', 'a1'), ('profiles', NULL, 'keyless'),
        ('profiles', 'a', (SELECT 'a2-large' || string_agg(md5(n::text), '') FROM generate_series(1, 300) n)::bytea),
        ('profiles', 'a', 'a3'), ('profiles', 'b', 'b1'), ('profiles', 'c', 'c1'), ('profiles', 'c', 'c2'), ('late', 'a', 'late');
        UPDATE moldau_outbox SET headers = '[1]' WHERE value = 'c1'`);
      await untilWaiting('keyless a2-large a3 c1 c2 late');
      await server().sql(`${INSERT} VALUES ('profiles', 'a', 'a4'), ('profiles', 'b', 'b2')`);
      await untilWaiting('keyless a2-large a3 c1 c2 late a4');
      for (const text of ['position 2 of', 'position 3 of', 'headers are no list', 'topic late does not exist'])
        await reported(text);
      expect(await command('connect', 'status')).toMatchObject({ code: 3 });

      await createTopic('late');
      await server().sql(`DELETE FROM moldau_outbox WHERE value = 'c1'; UPDATE moldau_outbox SET key = 'k' WHERE key IS NULL;
        UPDATE moldau_outbox SET value = 'a2' WHERE position = 3`);
      await untilEmpty();
      const byKey = textsOf(await firstRecords('profiles', 8)).sort((a, b) => a.charCodeAt(0) - b.charCodeAt(0));
      expect(byKey.join(' ')).toBe('a1 a2 a3 a4 b1 b2 c2 keyless');
      await reported('position 6 was left out');
      await expect.poll(() => command('connect', 'status'), { timeout: READ_MS }).toMatchObject({ code: 0 });
      expect(await counter('restarts')).toBe(0);
    });

    test('a full queue makes the connector send no other job or event twice', async () => {
      const archive = defineQueue('outbox-archive', { value: string(), maxBytes: 1000 });
      const charges = defineQueue('outbox-charges', { value: string() });
      await Promise.all([create(), createTopic('beside')]);
      await expect
        .poll(() => client.queue(archive).send('x'.repeat(2000)).catch(String), { timeout: READ_MS })
        .toContain('queue is full');
      await transact(async (tx) => {
        await tx.query(`${INSERT} VALUES ('beside', NULL, 'event')`);
        await outbox.sendJob(tx, archive, 'named', { id: '1' });
        await outbox.sendJob(tx, archive, 'plain');
        await outbox.sendJob(tx, charges, 'charge', { id: '1' });
      });
      await untilWaiting('named plain');
      await reported('queue is full');
      await until('both were tried again', async () => (await counter('record_errors')) >= 4);
      expect(await counter('records_written')).toBe(2);
      // No aborted copy lies before it.
      expect(await firstRecords('beside', 1)).toMatchObject([{ offset: 0n }]);

      const jobs: string[] = [];
      await using _worker = client.worker(archive, {}, ({ value }) => jobs.push(value));
      await until('the jobs have run', () => jobs.includes('named') && jobs.includes('plain'));
    });

    test('a full queue holds up no job of its neighbour, unless an event for both lies between', async () => {
      const topic = defineTopic('outbox-shared', { value: string(), partitions: 1 });
      const full = defineQueue('outbox-full', { topic, maxBytes: 1000 });
      const neighbour = defineQueue('outbox-neighbour', { topic });
      await Promise.all([create(), client.ensureQueue(neighbour)]);
      await expect
        .poll(() => client.queue(full).send('x'.repeat(2000)).catch(String), { timeout: READ_MS })
        .toContain('queue is full');
      await transact(async (tx) => {
        await outbox.sendJob(tx, full, 'refused', { key: 'a' });
        await outbox.sendJob(tx, neighbour, 'passes', { key: 'a' });
        await outbox.send(tx, topic, { key: 'a', value: 'both' });
        await outbox.sendJob(tx, neighbour, 'follows', { key: 'a' });
      });
      await untilWaiting('refused both follows');
    });

    test('a job without an id waits in the table if its queue was deleted meanwhile', async () => {
      const topic = defineTopic('outbox-retired', { value: string(), partitions: 1 });
      const retired = defineQueue(topic.name, { topic });
      await Promise.all([migrate(), client.ensureTopic(topic)]);
      await transact((tx) => outbox.sendJob(tx, retired, 'job'));
      await client.ensureQueue(retired);
      expect(await moldau(['-b', bootstrap, 'queue', 'delete', retired.name, '--yes'])).toMatchObject({ code: 0 });
      await create();
      await reported('its queue was deleted');
      await untilWaiting('job');
    });

    test('rows without a key keep their order in the partition that they name', async () => {
      await Promise.all([create(), createTopic('journal')]);
      await server().sql(`INSERT INTO moldau_outbox (topic, partition, value, headers)
        VALUES ('journal', 0, 'first', '[1]'), ('journal', 0, 'second', '[]'), ('journal', NULL, 'free', '[]')`);
      await untilWaiting('first second');
    });

    test('the largest row that a client of 0.2.0 accepts is published', async () => {
      await Promise.all([create(), createTopic('tight', { 'max.message.bytes': '2000' })]);
      // That client counts 61 bytes for the batch, and 48 for the record.
      await server().sql(`${INSERT} VALUES ('tight', NULL, repeat('a', 2000 - 61 - 48)::bytea)`);
      await untilWaiting(null);
      expect(await firstRecords('tight', 1)).toMatchObject([{ headers: [] }]);
    });

    test('a deleted topic, a missing partition and many refused rows hold up no others', NIGHTLY, async () => {
      await Promise.all([create(), createTopic('deleted'), createTopic('kept', { 'cleanup.policy': 'compact' })]);
      await server().sql(`${INSERT} VALUES ('deleted', 'a', 'early')`);
      await untilEmpty();
      await client.admin().deleteTopics(['deleted']);
      await server().sql(`${INSERT} VALUES ('deleted', 'a', 'late'), ('kept', 'a', 'astray');
        UPDATE moldau_outbox SET partition = 9 WHERE topic = 'kept';
        ${INSERT} SELECT 'kept', CASE WHEN n % 2 = 0 THEN 'b'::bytea END, rpad(n::text, 3000)::bytea FROM generate_series(1, 900) n`);
      await expect.poll(() => cell('SELECT count(*) FROM moldau_outbox'), { timeout: 2 * READ_MS }).toBe('452');
      expect(textsOf(await firstRecords('kept', 450)).map(Number)).toEqual(
        Array.from({ length: 450 }, (_, at) => 2 * at + 2),
      );
      expect(await counter('restarts')).toBe(0);
    });

    test('held rows keep the order of their commits through a restart', async () => {
      await Promise.all([create('--set', 'heartbeat.interval.ms=20'), createTopic('passing')]);
      await server().sql(`${INSERT} VALUES ('passing', 'a', 'early')`);
      await untilEmpty();
      await transact(async (tx) => {
        await tx.query(`${INSERT} VALUES ('held', 'a', 'second')`);
        await server().sql(`${INSERT} VALUES ('held', 'a', 'first'), ('passing', 'a', 'before')`);
      });
      await untilWaiting('second first');
      const reader = 'SELECT active_pid FROM pg_replication_slots';
      const old = await cell(reader);
      await command('connect', 'restart', 'outbox-postgres');
      await until('the old task has ended', async () => (await cell(reader)) !== old);
      await server().sql(`${INSERT} VALUES ('passing', 'a', 'after'), ('held', 'a', 'third')`);
      await untilWaiting('second first third');
      await createTopic('held');
      expect(textsOf(await firstRecords('held', 3))).toEqual(['first', 'second', 'third']);
      expect(textsOf(await firstRecords('passing', 3))).toEqual(['early', 'before', 'after']);
    });

    test('more held rows than the task remembers, and much WAL, stop neither another topic nor the slot', {
      ...NIGHTLY,
      timeout: 400_000,
    }, async () => {
      const [count, patience] = [105_000, { deadlineMs: 180_000 }];
      const rowCount = async () => Number(await cell('SELECT count(*) FROM moldau_outbox'));
      await Promise.all([create('--set', 'heartbeat.interval.ms=500'), createTopic('small')]);
      await server().sql(
        `${INSERT} SELECT 'bulk', 'a', n::text::bytea FROM generate_series(1, ${count}) n`,
        `${INSERT} VALUES ('small', 'a', 'a')`,
      );
      await until('the other topic has its row', async () => (await rowCount()) === count, patience);
      await reported('All further rows for bulk');
      const passed = `SELECT confirmed_flush_lsn > '${await cell('SELECT pg_current_wal_lsn()')}' FROM pg_replication_slots`;
      for (let segment = 0; segment < 18; segment++)
        await server().sql(
          'SELECT pg_current_xact_id()',
          "SELECT pg_logical_emit_message(true, 'a', 'a')",
          'SELECT pg_switch_wal()',
        );
      await until('the slot advances', async () => (await cell(passed)) === 't');
      await createTopic('bulk');
      await until('all are published', async () => (await rowCount()) === 0, patience);
      expect(textsOf(await firstRecords('bulk', count)).findIndex((text, at) => Number(text) !== at + 1)).toBe(-1);
    });
  });
}
