import { startRegistry } from "./start-registry.js";
import { runHttpServer } from "./http-server.js";
import { packageVersion } from "./cli.js";
// packages/tools/cli/src/commands/registry.ts
function runRegistry(context, flags) {
	const { schemasTopic: topic, replicationFactor } = flags;
	return runHttpServer(context, {
		name: "registry",
		flags
	}, async (options) => {
		await context.client();
		await context.close();
		return await startRegistry({
			...options,
			topic,
			replicationFactor,
			version: packageVersion()
		});
	});
}
export { runRegistry };
