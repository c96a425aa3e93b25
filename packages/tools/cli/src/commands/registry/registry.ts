import { startRegistry } from '@moldau/registry';
import type { Context } from '../../context.ts';
import type { HttpFlags } from '../../http/http-flags.ts';
import { runHttpServer } from '../../http/http-server.ts';
import { packageVersion } from '../../package-version.ts';

interface Flags extends HttpFlags {
  readonly schemasTopic?: string;
  readonly replicationFactor?: number;
}

/** Serves until SIGTERM or SIGINT, or until the registry cannot follow its topic. */
export function runRegistry(context: Context, flags: Flags): Promise<number> {
  const { schemasTopic: topic, replicationFactor } = flags;
  return runHttpServer(context, { name: 'registry', flags }, async (options) => {
    // As for other commands, a cluster that does not response is reported within --timeout.
    await context.client();
    await context.close();
    return await startRegistry({ ...options, topic, replicationFactor, version: packageVersion() });
  });
}
