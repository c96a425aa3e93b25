import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import { certificateFiles, watchRenewal } from '../src/commands/mirror/renewal.ts';

const directory = mkdtempSync(path.join(tmpdir(), 'moldau-renewal-'));
afterAll(() => rmSync(directory, { recursive: true }));

test('renewal: a changed store of a properties file ends the copier, and a missing one does not', async () => {
  const store = path.join(directory, 'keystore.pem');
  writeFileSync(store, 'old');
  writeFileSync(path.join(directory, 'client.properties'), 'ssl.certificate.location=keystore.pem');
  const logins = [{ commandConfig: 'client.properties', profile: undefined }];
  const logged: unknown[] = [];
  const files = await certificateFiles(logins, { env: {}, directory });
  using renewal = await watchRenewal(files, { info: (_, fields) => void logged.push(fields) }, 5);
  rmSync(store);
  await setTimeout(100);
  expect(renewal.signal.aborted).toBe(false);
  writeFileSync(store, 'new');
  await once(renewal.signal, 'abort');
  expect(logged).toEqual([{ file: store }]);
});
