import { startGateway } from "./gateway.js";
import { RegistryError } from "./registry-client.js";
import { durationMs, packageVersion, usageError } from "./cli.js";
import { readSmallFile } from "./cli-commands.js";
import { runHttpServer } from "./http-server.js";
import path from "node:path";
// packages/tools/cli/src/commands/gateway.ts
const IDLE_MS_MIN = 1e3;
const IDLE_MS_MAX = 864e5;
async function runGateway(context, flags) {
	const { registry: url, registryCa, consumerIdle } = flags;
	if (url === void 0 && registryCa !== void 0) throw usageError("--registry-ca needs --registry");
	const consumerIdleMs = consumerIdle === void 0 ? void 0 : durationMs(consumerIdle);
	if (consumerIdleMs !== void 0 && (consumerIdleMs < IDLE_MS_MIN || consumerIdleMs > IDLE_MS_MAX)) throw usageError("--consumer-idle must be from 1s to 24h");
	const ca = registryCa === void 0 ? void 0 : await readSmallFile(path.resolve(context.io.directory, registryCa));
	const registry = url === void 0 ? void 0 : {
		url,
		tls: ca && { ca }
	};
	return await runHttpServer(context, {
		name: "gateway",
		flags
	}, (options) => startGateway({
		...options,
		registry,
		consumerIdleMs,
		version: packageVersion()
	}).catch((error) => {
		throw error instanceof RegistryError ? usageError(error.message) : error;
	}));
}
export { runGateway };
