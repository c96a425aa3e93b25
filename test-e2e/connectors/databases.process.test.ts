/** The connectors for databases against real servers. The cases are in other files, so that each server starts once. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { RetriableError } from '@moldau/connect';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Database } from '../../packages/services/connectors/src/sql/database.ts';
import { moldau } from '../support/command.ts';
import {
  connectTo,
  DatabaseServer,
  installMariadb,
  installPgBouncer,
  installPostgres,
  installPostgres18,
  runOn,
} from '../support/databases.ts';
import type { Installed } from '../support/installed.ts';
import { NIGHTLY } from '../support/tier.ts';
import { runFaults } from './cdc-faults.ts';
import { outboxCases } from './outbox-cases.ts';
import { outboxFaultCases } from './outbox-fault-cases.ts';
import { outboxRefusalCases } from './outbox-refusal-cases.ts';
import { outboxSetupCases, outboxSlotCases } from './outbox-setup-cases.ts';
import { postgresCdcCases } from './postgres-cdc-cases.ts';
import { randomCopyCases } from './random-copy.ts';
import { workerUrl } from './shared-worker.ts';
import { type Product, type SqlFixture, sqlCases } from './sql-cases.ts';
import { sqlServerCases } from './sql-server-cases.ts';
import { sqlSinkCases } from './sql-sink-cases.ts';
import { sqlSourceCases } from './sql-source-cases.ts';
import { uncleanElectionCases } from './unclean-election-cases.ts';
import { upgradeCases } from './upgrade-cases.ts';

const LOCK_ATTEMPTS_MAX = 20;

const [postgres, postgres18, pgBouncer, mariadb] = await Promise.all([
  installPostgres(),
  installPostgres18(),
  installPgBouncer(),
  installMariadb(),
]);

describe('SQLite', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'moldau-sqlite-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const settings = { 'connection.url': 'jdbc:sqlite:test.db' };
  allSqlCases('sqlite', () => ({
    settings,
    directories: [folder],
    sql: (...statements) => runOn(connectTo(settings, [folder]).then(waitingForLocks), statements),
    async whileLost(action) {
      const holder = await connectTo(settings, [folder]);
      await holder.query({ sql: 'BEGIN EXCLUSIVE' });
      await action().finally(() => holder.close());
    },
  }));
});

describe('MariaDB', () => {
  const server = started(mariadb, DatabaseServer.mariadb);
  describe('SQL connectors', NIGHTLY, () => allSqlCases('mariadb', () => fixtureOf(server())));
  randomCopyCases('mariadb', server, [0]);
});

describe('PostgreSQL', () => {
  const server = started(postgres, (folder) => DatabaseServer.postgres(folder, ['fsync=off']));
  allSqlCases('postgresql', () => fixtureOf(server()));
  randomCopyCases('postgresql', server, [1, 2]);
  describe('server', NIGHTLY, () => sqlServerCases(server, pgBouncer));
  uncleanElectionCases(server);
  postgresCdcCases(server);
  outboxCases(server);
  outboxRefusalCases(server);
  outboxSetupCases(server);
  outboxSlotCases(server);
  outboxFaultCases(server);

  test('PostgresCdcSource: the topic has every row once after kills of worker, broker and database', async () => {
    const result = await runFaults(server(), { seconds: 1, rate: 500, downMs: 0, say: () => undefined });
    expect(result).toMatchObject({ missing: 0, surplus: 0 });
    expect(result.rows).toBeGreaterThan(1000);
  });
});

describe('PostgreSQL without logical replication', () => {
  const server = started(postgres, (folder) => DatabaseServer.postgres(folder, ['fsync=off', 'wal_level=replica']));

  test('outbox create: its advice fits a managed service', async () => {
    const advice = async () => (await moldau(['outbox', 'create', '--database', server().url, '--url', workerUrl])).err;
    expect(await advice()).toContain('ALTER SYSTEM');
    await server().sql('CREATE ROLE rds_superuser');
    expect(await advice()).toContain('rds.logical_replication');
  });
});

describe('PostgreSQL 18', () => {
  const server = started(postgres18, (folder) => DatabaseServer.postgres(folder, ['fsync=off']));
  describe('SQL connectors', NIGHTLY, () => allSqlCases('postgresql', () => fixtureOf(server())));
  randomCopyCases('postgresql', server, [3, 4]);
  sqlServerCases(server, pgBouncer);
  outboxSlotCases(server);
  describe('old workers', NIGHTLY, () => upgradeCases(server));
});

/**
 * Repeats a statement that finds the file locked. The tasks of these tests share this thread, so one that has a
 * transaction open cannot end it while SQLite waits for the lock. In a worker each task has its own thread.
 */
function waitingForLocks(database: Database): Pick<Database, 'query' | 'close'> {
  return {
    async query(statement) {
      for (let attempt = 1; ; attempt++) {
        try {
          return await database.query(statement);
        } catch (error) {
          if (!(error instanceof RetriableError) || attempt === LOCK_ATTEMPTS_MAX) throw error;
          await delay(attempt);
        }
      }
    },
    close: () => database.close(),
  };
}

function allSqlCases(product: Product, fixture: () => SqlFixture): void {
  for (const cases of [sqlSourceCases, sqlSinkCases, sqlCases]) cases(product, fixture);
}

function started(installed: Installed, start: (folder: string) => Promise<DatabaseServer>): () => DatabaseServer {
  let server: DatabaseServer;
  if (installed.missing !== undefined) beforeEach((context) => context.skip(installed.missing));
  else {
    beforeAll(async () => {
      server = await start(installed.folder);
      return () => server[Symbol.asyncDispose]();
    });
  }
  return () => server;
}

function fixtureOf(server: DatabaseServer): SqlFixture {
  return {
    settings: server.settings,
    certificate: server.certificate,
    sql: (...statements) => server.sql(...statements),
    async whileLost(action) {
      await server.crash();
      try {
        await action();
      } finally {
        await server.start();
      }
    },
  };
}
