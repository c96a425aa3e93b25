import { DiskError, RequestError, isMissing } from "./base.js";
import { replaceWhileStopped } from "./broker.js";
import { ConfigError, NodeDisk, brokerMetadataDirectory, openLevelStore, readConfig } from "./node.js";
// packages/cluster/server/src/stopped-broker.ts
async function replaceDirectory(options) {
	const { brokerId } = options;
	const { config } = await readConfig(options);
	if (config.nodeId !== brokerId || !config.roles.has("broker")) throw new ConfigError(`these settings are those of node ${config.nodeId}, which is not broker ${brokerId}`);
	const metadataDirectory = brokerMetadataDirectory(config);
	try {
		const ports = {
			disk: new NodeDisk(),
			openStore: openLevelStore
		};
		await replaceWhileStopped(ports, {
			nodeId: brokerId,
			metadataDirectory
		}, options);
	} catch (cause) {
		if (cause instanceof RequestError) throw new ConfigError(cause.message, { cause });
		if (cause instanceof DiskError && cause.code === "ELOCKED") throw new ConfigError(`broker ${brokerId} is running: leave out --stopped`, { cause });
		if (isMissing(cause)) throw new ConfigError(`${metadataDirectory} does not exist: run this on the broker's machine`, { cause });
		throw cause;
	}
}
export { replaceDirectory };
