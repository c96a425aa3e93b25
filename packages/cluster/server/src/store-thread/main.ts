/** Entry of the thread that reads one store. */
import { parentPort, workerData } from 'node:worker_threads';
import { KeyStoreError, readKeyStore, readTrustStore } from '@moldau/host';
import type { StoreTask } from '../tls/store-reader.ts';

const { kind, bytes, source }: StoreTask = workerData;
try {
  const content = await (kind === 'keys' ? readKeyStore(bytes, source) : readTrustStore(bytes, source.storePassword));
  parentPort?.postMessage({ content });
} catch (error) {
  if (!(error instanceof KeyStoreError)) throw error;
  parentPort?.postMessage({ problem: error.message });
}
