import { replaceDirectoryWhileStopped } from "./supervisor.js";
import { ConfigError } from "./node.js";
import { CliError, EXIT } from "./cli.js";
import { keyOf } from "./cli-commands.js";
// packages/tools/cli/src/commands/replace-while-stopped.ts
async function replaceWhileStopped(context, brokerId, directory, { config, set = [] }) {
	try {
		await replaceDirectoryWhileStopped({
			...config !== void 0 && { configFile: config },
			sets: set,
			env: context.io.env,
			brokerId,
			name: directory,
			approve: async (items) => {
				await context.show({
					kind: "StoredReplicaList",
					items,
					columns: [
						{
							header: "TOPIC",
							value: (each) => each.topic
						},
						{
							header: "PARTITION",
							value: (each) => each.partition,
							right: true
						},
						{
							header: "OTHER-COPIES",
							value: (each) => each.isSoleCopy ? "none" : "assigned"
						}
					]
				});
				const only = items.filter(({ isSoleCopy }) => isSoleCopy).map(keyOf);
				const loss = only.length === 0 ? "" : `; its records of ${only.join(", ")} are LOST, because no other broker has a copy`;
				return await context.mayChange(`broker ${brokerId} gives up ${directory} for good${loss}`);
			}
		});
	} catch (error) {
		if (error instanceof ConfigError) throw new CliError("FAILED", error.message, { exitCode: EXIT.someFailed });
		throw error;
	}
	if (context.options.dryRun !== true) context.note(`start broker ${brokerId}: it then recreates its replicas`);
	return EXIT.done;
}
export { replaceWhileStopped };
