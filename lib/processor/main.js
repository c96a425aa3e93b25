import { MoldauError, createClient, pinoLogger, string } from "../core.js";
import { securityOfParent } from "../shared-security.js";
import { _usingCtx } from "../usingCtx.js";
import { setTimeout } from "node:timers/promises";
import process from "node:process";
// packages/verification/chaos/src/processor/main.ts
async function work(client) {
	try {
		var _usingCtx$1 = _usingCtx();
		const producer = _usingCtx$1.a(client.producer({
			transactionalId,
			transactionTimeoutMs: TRANSACTION_MS,
			key: string(),
			value: string()
		}));
		await _usingCtx$1.a(client.consumer({
			group: `${input}-group`,
			topics: [input],
			key: string(),
			value: string(),
			autoCommit: false,
			sessionTimeoutMs: SESSION_MS,
			heartbeatIntervalMs: HEARTBEAT_MS
		})).run(async ({ key, partition, offset, headers }, transaction) => {
			if (transaction !== current) transactions++;
			current = transaction;
			const name = new TextEncoder().encode(`${transactionalId} ${process.pid} ${transactions}`);
			await transaction.send(output, {
				key,
				value: `from ${partition}:${offset}`,
				headers: [...headers, {
					name: "transaction",
					value: name
				}]
			});
		}, {
			delivery: "exactly-once",
			producer,
			concurrency: CONCURRENCY,
			orderBy: "key",
			signal: ending.signal
		});
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
try {
	var _usingCtx3 = _usingCtx();
	var SESSION_MS = 6e3;
	var HEARTBEAT_MS = 1e3;
	var TRANSACTION_MS = 15e3;
	var CONCURRENCY = 50;
	var RESTART_MS = 200;
	var [bootstrap = "", input = "", output = "", transactionalId = ""] = process.argv.slice(2);
	var ending = new AbortController();
	process.once("SIGTERM", () => ending.abort());
	var current;
	var transactions = 0;
	var client = _usingCtx3.a(createClient({
		bootstrap: bootstrap.split(","),
		...await securityOfParent(),
		clientId: transactionalId,
		logger: pinoLogger({ level: "error" })
	}));
	while (!ending.signal.aborted) try {
		await work(client);
	} catch (error) {
		if (!(error instanceof MoldauError)) throw error;
		process.stdout.write(`${error.code} ${error.message.replaceAll("\n", " ")}\n`);
		await setTimeout(RESTART_MS);
	}
} catch (_) {
	_usingCtx3.e = _;
} finally {
	await _usingCtx3.d();
}
export {};
