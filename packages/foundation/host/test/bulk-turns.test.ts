import { randomBytes, subtle } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { BulkTurns } from '../src/bulk-turns.ts';
import { nodeCrypto } from '../src/node-crypto.ts';

test('a turn admits work in order until its bytes are used', async () => {
  const turns = new BulkTurns(10);
  const done: number[] = [];
  for (const bytes of [0, 4, 6, 50, 7, 1]) void turns.take(bytes).then(() => done.push(bytes));
  await Promise.resolve();
  expect(done.splice(0)).toEqual([0, 4, 6]);
  await nextTurn();
  expect(done.splice(0)).toEqual([50]);
  await nextTurn();
  expect(done).toEqual([7, 1]);
});

test.each([0, 66 * 1024, 300_001])('AES in slices agrees with Web Crypto on %i bytes', async (length) => {
  const [key, plain, additionalData] = [randomBytes(32), randomBytes(length), randomBytes(9)];
  const imported = await subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt']);
  const sealed = Buffer.from(
    await subtle.encrypt({ name: 'AES-GCM', iv: new Uint8Array(12), additionalData }, imported, plain),
  );
  expect(sealed.equals(await nodeCrypto.encrypt(key, plain, additionalData))).toBe(true);
  expect(plain.equals((await nodeCrypto.decrypt(key, sealed, additionalData)) ?? key)).toBe(true);
});
