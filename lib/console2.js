import { isLoopback } from "./base.js";
import { startConsole } from "./console.js";
import { MaskRuleError } from "./thread-messages.js";
import { packageVersion, parseMaskRule, usageError } from "./cli.js";
import { readSecret, readSmallFile } from "./cli-commands.js";
import { runHttpServer } from "./http-server.js";
import path from "node:path";
// packages/tools/cli/src/commands/console.ts
async function runConsole(context, flags) {
	const masks = flags.mask?.map(parseMaskRule);
	const registry = await registryOf(context, flags);
	const connect = await workersOf(context, flags);
	return await runHttpServer(context, {
		name: "console",
		flags
	}, async (options) => {
		const own = {
			title: flags.title ?? (await context.target()).profile,
			readOnly: flags.readOnly,
			masks,
			registry,
			connect,
			version: packageVersion()
		};
		return await startConsole({
			...options,
			...own
		}).catch((error) => {
			throw error instanceof MaskRuleError ? usageError(error.message) : error;
		});
	});
}
async function registryOf(context, flags) {
	const url = flags.registry ?? context.io.env["MOLDAU_REGISTRY_URL"];
	if (!url && (flags.registryUser ?? flags.registryCa) !== void 0) throw usageError("--registry-user and --registry-ca need --registry");
	if (!url) return void 0;
	const access = await accessOf(context, "REGISTRY", {
		user: flags.registryUser,
		ca: flags.registryCa
	});
	const { security } = await context.target();
	if (access.login !== void 0 || security.sasl !== void 0 || security.tls) noteWithoutTls(context, url);
	return {
		url,
		...access
	};
}
async function workersOf(context, flags) {
	const inEnvironment = context.io.env["MOLDAU_CONNECT_URL"];
	const given = flags.connect ?? (inEnvironment ? [inEnvironment] : []);
	const workers = /* @__PURE__ */ new Map();
	if (given.length === 0 && (flags.connectUser ?? flags.connectCa) !== void 0) throw usageError("--connect-user and --connect-ca need --connect");
	if (given.length === 0) return workers;
	const access = await accessOf(context, "CONNECT", {
		user: flags.connectUser,
		ca: flags.connectCa
	});
	for (const text of given) {
		const [, name = "connect", url = ""] = /^(?:(\w[\w.-]*)=)?(.*)$/s.exec(text) ?? [];
		if (workers.has(name)) throw usageError(`two groups of workers are named ${name}`, "write --connect NAME=URL");
		if (access.login !== void 0) noteWithoutTls(context, url);
		workers.set(name, {
			url,
			...access
		});
	}
	return workers;
}
async function accessOf({ io }, service, flags) {
	const { user = io.env[`MOLDAU_${service}_USER`], ca = io.env[`MOLDAU_${service}_CA`] } = flags;
	const env = `MOLDAU_${service}_PASSWORD`;
	const source = io.env[env] === void 0 && io.stdin.isTTY === true ? {} : { env };
	return {
		login: user ? {
			user,
			password: await readSecret(`password of ${user}`, source, io)
		} : void 0,
		ca: ca ? await readSmallFile(path.resolve(io.directory, ca)) : void 0
	};
}
function noteWithoutTls(context, urls) {
	for (const url of urls.split(",").flatMap((text) => URL.parse(text) ?? [])) if (url.protocol === "http:" && !isLoopback(url.hostname.replace(/^\[|\]$/g, ""))) context.note(`passwords go to ${url.host} without TLS`);
}
export { runConsole };
