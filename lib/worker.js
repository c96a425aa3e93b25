import { startWorker } from "./connect-shared.js";
import { CONNECTORS_ENTRY_FILE } from "./connectors-shared.js";
import { pinoLogger } from "./core.js";
import { CliError, EXIT, durationMs, explain, packageVersion, settings, usageError } from "./cli.js";
import { propertiesOf, readSmallText } from "./cli-commands.js";
import { serverTls } from "./http-server.js";
import { _usingCtx } from "./usingCtx.js";
import { existsSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { once } from "node:events";
// packages/tools/cli/src/commands/connect/worker.ts
async function runWorker(context, flags) {
	try {
		var _usingCtx$1 = _usingCtx();
		if (context.options.dryRun === true) throw usageError("a worker has no dry run", "leave out --dry-run");
		const options = await optionsOf(context, flags);
		await context.client();
		await context.close();
		const worker = _usingCtx$1.a(await startWorker(options).catch((error) => {
			if (!(error instanceof Error) || explain(error) !== void 0) throw error;
			throw new CliError("FAILED", `the worker cannot start: ${error.message}`, { exitCode: EXIT.someFailed });
		}));
		await context.show({
			kind: "ConnectWorker",
			items: [{ url: worker.url }],
			columns: [{
				header: "URL",
				value: ({ url }) => url
			}]
		});
		const interrupted = context.io.interrupted();
		if (!interrupted.aborted) await Promise.race([worker.closed, once(interrupted, "abort")]);
		return EXIT.done;
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function optionsOf(context, flags) {
	const { key = flags.cert, users } = flags;
	const resolve = (file) => path.resolve(context.io.directory, file);
	const directories = (names = []) => names.map((name) => {
		if (name !== "" && statSync(resolve(name), { throwIfNoEntry: false })?.isDirectory()) return resolve(name);
		throw usageError(`there is no directory ${JSON.stringify(name)}`);
	});
	const plugins = [CONNECTORS_ENTRY_FILE, ...(flags.plugin ?? []).map(resolve)];
	const allowed = directories(flags.allowDir);
	checkOutside(allowed, [...plugins, ...[
		key,
		users,
		context.options.commandConfig
	].flatMap((file) => file ? [resolve(file)] : [])]);
	const { bootstrap, security } = await context.target();
	return {
		client: {
			bootstrap,
			...security,
			clientId: "moldau-connect",
			logger: pinoLogger({ level: "debug" })
		},
		groupId: flags.group,
		listen: flags.listen,
		plugins,
		directories: allowed,
		configProviders: {
			env: flags.secretEnv,
			file: directories(flags.secretDir)
		},
		connectorDefaults: Object.fromEntries(settings(flags.default ?? [])),
		tls: await serverTls(context, flags),
		users: users === void 0 ? void 0 : propertiesOf(await readSmallText(resolve(users)), users),
		insecure: flags.insecure,
		replicationFactor: flags.replicationFactor,
		taskMemoryBytesMax: flags.taskMemory && flags.taskMemory * 2 ** 20,
		sessionTimeoutMs: flags.sessionTimeout === void 0 ? void 0 : durationMs(flags.sessionTimeout),
		logLevel: context.options.verbose > 0 ? "debug" : context.options.quiet === true ? "warn" : "info",
		version: packageVersion()
	};
}
function checkOutside(directories, files) {
	for (const directory of directories) {
		const root = path.join(realpathSync(directory), path.sep);
		const inside = files.find((file) => existsSync(file) && realpathSync(file).startsWith(root));
		if (inside !== void 0) throw usageError(`--allow-dir ${directory} would let connectors read and change ${inside}`, "allow a directory that has only data");
	}
}
export { runWorker };
