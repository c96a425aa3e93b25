import { startConsole } from "./console.js";
import { startGateway } from "./gateway.js";
import { pinoLogger } from "./core.js";
import { startRegistry } from "./start-registry.js";
import { packageVersion } from "./cli.js";
import { appendFileSync } from "node:fs";
import path from "node:path";
// packages/tools/cli/src/commands/dev-servers.ts
async function startServers(dev, ports, connect) {
	const { bootstrap, logger, notices, services } = dev;
	const registry = { url: `http://${ports.registry.address}` };
	const auditFile = path.join(dev.data, "console-audit.log");
	const auditLogger = pinoLogger({
		human: false,
		write: (line) => appendFileSync(auditFile, line)
	});
	const start = async (name, serve) => {
		const { address: listen, taken, release } = ports[name];
		if (taken !== void 0) notices.tell(`port ${taken} is in use, so the ${name} listens on ${listen}`);
		await release();
		try {
			return [[name, await serve({
				client: {
					bootstrap,
					logger,
					clientId: `moldau-${name}`
				},
				listen,
				logger,
				version: packageVersion()
			})]];
		} catch (error) {
			if (!(error instanceof Error)) throw error;
			notices.tell(`the ${name} cannot start: ${error.message}. Start one with npx moldau ${name}`);
			return [];
		}
	};
	const servers = (await Promise.all([
		start("console", (options) => startConsole({
			...options,
			registry,
			connect,
			auditLogger
		})),
		start("registry", startRegistry),
		start("gateway", (options) => startGateway({
			...options,
			registry
		}))
	])).flat();
	for (const [name, { url }] of servers) services.set(name, url);
	dev.stdout.write(`${servers.map(([name, { url }]) => `${name} ${url}`).join(" ")}\n`);
	return { [Symbol.asyncDispose]: async () => void await Promise.all(servers.map(([, server]) => server.close())) };
}
export { startServers };
