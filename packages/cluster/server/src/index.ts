import type { RecoveryOutcome } from '@moldau/controller';
import type { LostQuorumOptions } from './lost-quorum.ts';
import type { ServerOptions } from './run-server.ts';
import type { StoppedReplacement } from './stopped-broker.ts';

export type { RecoveryPlan } from '@moldau/controller';
export { SERVER_ENTRY_FILE, STOP_MESSAGE } from './entry-file.ts';
export { type NodeInfo, readNodeInfo } from './node-file.ts';
export type { ServerOptions } from './run-server.ts';

/**
 * Runs one node, or a unit of shards, until SIGTERM or SIGINT, or until its supervisor is gone. Resolves with the exit code,
 * with which the caller should end this process: 0 after a clean stop, 1 if the node could not start or its stop took
 * too long. After a bug the process ends at once with 70, and this function does not return.
 */
export async function runServer(options: ServerOptions): Promise<number> {
  // Loaded lazily: the supervisor imports this package but does not run a broker in its own process.
  const server = await import('./run-server.ts');
  return await server.runServer(options);
}

/**
 * Gives up a data directory of a broker on this machine that is not running.
 *
 * @throws ConfigError with what the operator must do first; DiskError
 */
export async function replaceDirectoryWhileStopped(options: StoppedReplacement): Promise<void> {
  await (await import('./stopped-broker.ts')).replaceDirectory(options);
}

/** Founds a quorum from the metadata of surviving nodes. @throws ConfigError with what the operator must do first */
export async function recoverLostQuorum(options: LostQuorumOptions): Promise<RecoveryOutcome> {
  return await (await import('./lost-quorum.ts')).recover(options);
}
