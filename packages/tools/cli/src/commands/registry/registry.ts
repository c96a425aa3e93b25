import { startRegistry } from '@moldau/registry';
import { COMPATIBILITY_LEVELS } from '@moldau/registry-client';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { HttpFlags } from '../../http/http-flags.ts';
import { runHttpServer } from '../../http/http-server.ts';
import { packageVersion } from '../../package-version.ts';

const SECRET_VARIABLE = 'MOLDAU_REGISTRY_ENCODER_SECRET';

interface Flags extends HttpFlags {
  readonly schemasTopic?: string;
  readonly encoderTopic?: string;
  readonly replicationFactor?: number;
  readonly defaultCompatibility?: string;
  readonly configInheritance?: 'merged' | 'nearest';
}

/** Serves until SIGTERM or SIGINT, or until the registry cannot follow its topic. */
export function runRegistry(context: Context, flags: Flags): Promise<number> {
  const { schemasTopic: topic, replicationFactor, configInheritance } = flags;
  const level = flags.defaultCompatibility?.toUpperCase().replaceAll('-', '_');
  const defaultCompatibility = COMPATIBILITY_LEVELS.find((each) => each === level);
  if (defaultCompatibility !== level)
    throw usageError(`--default-compatibility must be one of ${COMPATIBILITY_LEVELS.join(', ')}`);
  const secret = context.io.env[SECRET_VARIABLE];
  if (secret === undefined && flags.encoderTopic !== undefined)
    throw usageError(`--encoder-topic needs ${SECRET_VARIABLE}`);
  const encoder = secret === undefined ? undefined : { secret, topic: flags.encoderTopic };
  const settings = { topic, encoder, replicationFactor, defaultCompatibility, configInheritance };
  return runHttpServer(context, { name: 'registry', flags }, async (options) => {
    // As for other commands, a cluster that does not respond is reported within --timeout.
    await context.client();
    await context.close();
    return await startRegistry({ ...options, ...settings, version: packageVersion() });
  });
}
