import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { pinoLogger } from '@moldau/host';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { Seal } from '../src/access/sso/seal.ts';
import { SignInLog, type StoredEvent } from '../src/access/sso/sign-in-log.ts';
import type { SignInState } from '../src/access/sso/sign-in-table.ts';

const SSO = { issuer: 'http://127.0.0.1', clientId: 'web', sessionKey: 'k'.repeat(32) };
const HOUR_MS = 3_600_000;

function signIn(id: string): SignInState {
  const tokens = { generation: 1, bearer: 'b', refresh: 'r', receivedAtMs: 0, expiresAtMs: 1 };
  const endsAtMs = Date.now() + HOUR_MS;
  return { kind: 'state', id, user: 'ann', address: '', csrfToken: '', startedAtMs: 0, endsAtMs, tokens };
}

/** Starts the log of one console, and returns the ids of its sign-ins after the work. */
async function inConsole({ bootstrap }: Cluster, work?: (log: SignInLog) => Promise<unknown>): Promise<string[]> {
  const parts = {
    logger: pinoLogger({ level: 'error' }),
    seal: new Seal<StoredEvent>(SSO, 'record'),
    onEnd: () => undefined,
  };
  const log = new SignInLog({ ...parts, client: { bootstrap }, idleMsMax: HOUR_MS });
  await work?.(log);
  expect(await log.sync()).toBe(true);
  await log.close();
  return log.table.dropExpired(Date.now()).map(({ id }) => id);
}

test('sign-ins: one that was ended after a restore point does not come back with the restore', async () => {
  const root = mkdtempSync(`${tmpdir()}/moldau-sign-ins-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  await using old = await startCluster({ disk: `${root}/old`, settings: { 'backup.enable': true } });
  expect(await inConsole(old, (log) => log.append(signIn('ended')))).toEqual(['ended']);
  const { id: pointId } = await old.client().admin().createBackup();
  const { storeId } = await old.client().admin().describeStorage();
  expect(await inConsole(old, (log) => log.append({ kind: 'end', id: 'ended', reason: 'stolen' }))).toEqual([]);
  await old.close();

  for (const name of ['bucket', 'bucket.secret'])
    cpSync(`${root}/old/${name}`, `${root}/new/${name}`, { recursive: true });
  await using cluster = await startCluster({ disk: `${root}/new` });
  const admin = cluster.client().admin();
  await admin.restoreBackup({ storeId, pointId });
  await expect.poll(() => admin.describeRestore(), { timeout: 30_000 }).toMatchObject({ isDone: true });
  expect(await inConsole(cluster, (log) => log.append(signIn('new')))).toEqual(['new']);
  expect(await inConsole(cluster)).toEqual(['new']);
});
