import path from 'node:path';
import { present } from '@moldau/base';
import { runTool } from '@moldau/harness';
import type { LocalCluster } from '@moldau/local-cluster';
import { interruption } from '../waiting.ts';
import type { Authority, Logins } from './lock.ts';

/** What a run needs of the command line, which imports this package. */
export interface CommandLine {
  /** The file that Node runs for `moldau`. */
  readonly entryFile: string;
  readonly createAuthority: (directory: string) => Promise<Authority>;
}

/** What a run has only if it has started the cluster. */
export interface OwnCluster {
  readonly cluster: LocalCluster;
  /** The directory with the files of all processes. */
  readonly data: string;
  /** Present if the cluster is locked. */
  readonly logins: Logins | undefined;
  /** The second cluster, if a workload has a mirror. */
  readonly standby: LocalCluster | undefined;
  readonly commandLine: CommandLine | undefined;
  /** Makes nodes run this version from their next start on. */
  readonly useThisVersion: () => void;
}

const COMMAND_MS_MAX = 120_000;

/** Returns a command of `moldau` as the administrator of one of the run's clusters. It sees no profile of the user. */
export function moldauCommand(
  own: OwnCluster,
  words: readonly string[],
  cluster: LocalCluster,
): { readonly program: string; readonly argv: readonly string[]; readonly env: Readonly<Record<string, string>> } {
  const { entryFile } = present(own.commandLine, 'a scenario with commands is run by the command line');
  const login = own.logins && cluster === own.cluster ? ['--command-config', own.logins.admin.file] : [];
  return {
    program: process.execPath,
    argv: [entryFile, ...words, '-b', cluster.bootstrap.join(), ...login],
    env: { MOLDAU_PROFILE: '', MOLDAU_CONFIG_DIR: path.join(own.data, 'no-profiles') },
  };
}

/** Resolves with the output of the command. @throws DevError if it fails */
export async function runMoldau(command: ReturnType<typeof moldauCommand>, signal: AbortSignal): Promise<string> {
  try {
    return await runTool({ ...command, deadlineMs: COMMAND_MS_MAX, signal });
  } catch (error) {
    throw signal.aborted ? interruption() : error;
  }
}
