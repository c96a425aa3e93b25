import { runServer } from '@moldau/server';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { packageCommit, packageVersion } from '../../package-version.ts';

export interface ServerCommandOptions {
  readonly config?: string;
  readonly set?: readonly string[];
}

/** Runs a node in this process until it is stopped. It handles signals itself. @throws CliError if it cannot start */
export async function serve(
  context: Context,
  { config, set = [], shards }: ServerCommandOptions & { readonly shards?: string },
): Promise<number> {
  let rejection: string | undefined;
  const code = await runServer({
    release: `${packageVersion()}, commit ${await packageCommit()}`,
    ...(config !== undefined && { configFile: config }),
    sets: shards === undefined ? set : [...set, `broker.shards=${shards}`],
    env: context.io.env,
    onRefused: (message) => {
      rejection = message;
    },
  });
  if (rejection !== undefined) throw new CliError('FAILED', rejection, { exitCode: EXIT.someFailed });
  await context.showNothing('ServerRun');
  return code;
}
