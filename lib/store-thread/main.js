import { KeyStoreError, readKeyStore, readTrustStore } from "../core.js";
import { parentPort, workerData } from "node:worker_threads";
// packages/cluster/server/src/store-thread/main.ts
const { kind, bytes, source } = workerData;
try {
	const content = await (kind === "keys" ? readKeyStore(bytes, source) : readTrustStore(bytes, source.storePassword));
	parentPort?.postMessage({ content });
} catch (error) {
	if (!(error instanceof KeyStoreError)) throw error;
	parentPort?.postMessage({ problem: error.message });
}
export {};
