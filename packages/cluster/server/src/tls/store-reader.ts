/**
 * Reads a store with a password in a thread. A PKCS12 store of keytool takes half a second of processor time, and a
 * controller that stalls for a second loses its leadership.
 */
import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { type KeyPair, KeyStoreError, readKeyStore, readTrustStore } from '@moldau/host';
import { SERVER_ENTRY_FILE } from '../entry-file.ts';
import type { StoreSource } from './tls-config.ts';

export interface StoreTask {
  readonly kind: 'keys' | 'trust';
  readonly bytes: Uint8Array;
  readonly source: StoreSource;
}

/** @throws KeyStoreError */
export function readKeys(bytes: Uint8Array, source: StoreSource): Promise<KeyPair> {
  return (source.storePassword ?? source.keyPassword) ? inThread({ kind: 'keys', bytes, source }) : readKeyStore(bytes);
}

/** @throws KeyStoreError */
export function readTrust(bytes: Uint8Array, source: StoreSource): Promise<string> {
  return source.storePassword ? inThread({ kind: 'trust', bytes, source }) : readTrustStore(bytes);
}

async function inThread<Content>(workerData: StoreTask): Promise<Content> {
  const { dir, base } = path.parse(SERVER_ENTRY_FILE);
  const thread = new Worker(path.join(dir, 'store-thread', base), { workerData });
  const [response] = await once(thread, 'message').catch((cause: unknown) => {
    throw new KeyStoreError(`the thread that reads it failed: ${String(cause)}`, { cause });
  });
  if ('problem' in response) throw new KeyStoreError(response.problem);
  return response.content;
}
