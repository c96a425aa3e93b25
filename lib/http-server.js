import { pinoLogger } from "./core.js";
import { EXIT, usageError } from "./cli.js";
import { readSmallFile } from "./cli-commands.js";
import path from "node:path";
import { once } from "node:events";
// packages/tools/cli/src/commands/http-server.ts
const MECHANISMS = [
	"scram-sha-256",
	"scram-sha-512",
	"plain"
];
async function runHttpServer(context, { name, flags }, start) {
	if (context.options.dryRun === true) throw usageError(`the ${name} has no dry run`, "leave out --dry-run");
	const server = await start(await optionsOf(context, name, flags));
	try {
		await context.show({
			kind: "HttpServer",
			items: [{ url: server.url }],
			columns: [{
				header: "URL",
				value: ({ url }) => url
			}]
		});
		const interrupted = context.io.interrupted();
		const stopped = interrupted.aborted ? void 0 : once(interrupted, "abort").then(() => void 0);
		const ended = await Promise.race([stopped, server.closed ?? stopped]);
		if (ended !== void 0) throw ended.failure;
	} finally {
		await server.close();
	}
	return EXIT.done;
}
async function serverTls(context, { cert, key = cert }) {
	if (key === void 0) return void 0;
	if (cert === void 0) throw usageError("--key needs --cert");
	const read = (file) => readSmallFile(path.resolve(context.io.directory, file));
	return {
		cert: await read(cert),
		key: await read(key)
	};
}
async function optionsOf(context, name, flags) {
	const mechanism = MECHANISMS.find((each) => each === flags.loginMechanism?.toLowerCase());
	if (mechanism === void 0 && flags.loginMechanism !== void 0) throw usageError(`--login-mechanism must be one of ${MECHANISMS.join(", ")}`);
	const tls = await serverTls(context, flags);
	const { bootstrap, security } = await context.target();
	const { verbose, quiet } = context.options;
	return {
		client: {
			bootstrap,
			...security,
			clientId: `moldau-${name}`,
			logger: await context.logger()
		},
		mechanism,
		logger: pinoLogger({ level: verbose > 0 ? "debug" : quiet === true ? "warn" : "info" }),
		listen: flags.listen,
		tls,
		insecure: flags.insecure,
		corsOrigins: flags.corsOrigin,
		allowedHosts: flags.allowHost
	};
}
export { runHttpServer, serverTls };
