import type { Client } from '@moldau/client';
import { isUnanswered } from '@moldau/mirror';
import type { MirrorLink } from '@moldau/proto';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import { addressList } from '../../connection/bootstrap.ts';
import { findTarget, type Target, type TargetOptions } from '../../connection/target.ts';
import type { Context } from '../../context.ts';

const SCHEME = 'kafka://';

/** The options that name the source of a mirror. */
export interface SourceOptions {
  readonly source?: string;
  readonly sourceProfile?: string;
  readonly sourceConfig?: string;
}

export interface Source {
  readonly client: Client;
  /** What a link stores. It has no secret. */
  readonly named: Pick<MirrorLink, 'sourceAddresses' | 'sourceProfile'>;
}

/**
 * Returns a client of the source that the options name, or else the link. The caller closes it. Credentials go only to
 * addresses from this machine, so whoever can change a link cannot redirect them.
 *
 * @throws CliError
 */
export async function openSource(context: Context, options: SourceOptions, link?: MirrorLink): Promise<Source> {
  const { bootstrap, security, profile = '' } = await findSource(context, options, link);
  const other = bootstrap.find((address) => !address.startsWith(SCHEME));
  if (other !== undefined)
    throw usageError(
      `a source is read by the Kafka protocol, but ${other} is a gRPC address`,
      'name its Kafka listeners: kafka://HOST:PORT',
    );
  const client = await context.io.createClient({
    bootstrap,
    ...security,
    clientId: 'moldau-mirror',
    logger: await context.logger(),
  });
  return { client, named: { sourceAddresses: bootstrap, sourceProfile: profile } };
}

/**
 * Waits for the first response of the source. The usual advice for a silent cluster would name the target.
 *
 * @param otherwise what to do if the source is gone
 * @throws CliError, MoldauError
 */
export async function reachSource(context: Context, source: Client, otherwise?: string): Promise<void> {
  try {
    await source.admin().describeCluster(context.call);
  } catch (error) {
    if (!isUnanswered(error)) throw error;
    const check = 'check that the source runs, and that this machine reaches its Kafka listeners';
    throw new CliError(error.code, `the source does not answer: ${error.message}`, {
      exitCode: EXIT.unreachable,
      hint: otherwise === undefined ? check : `${check}. If it is gone, ${otherwise}`,
    });
  }
}

/** Returns the client of the cluster with the copies. @throws CliError, MoldauError */
export async function openTarget(context: Context): Promise<Client> {
  await checkTarget(context);
  return await context.client();
}

/** @throws CliError */
export async function checkTarget(context: Context): Promise<void> {
  if ((await context.target()).bootstrap.some((address) => address.startsWith(SCHEME)))
    throw usageError(
      'the copies of a mirror are in a Moldau cluster, and are written by gRPC',
      'name its gRPC listeners, without kafka://',
    );
}

/** Returns the properties file or the profile with the login at the source, if there is one. */
export function sourceLogin(options: SourceOptions, link: MirrorLink | undefined): TargetOptions | undefined {
  if (options.sourceConfig !== undefined) return { commandConfig: options.sourceConfig };
  const profile =
    options.sourceProfile ?? (options.source === undefined ? link?.sourceProfile || undefined : undefined);
  return profile === undefined ? undefined : { profile };
}

async function findSource(context: Context, options: SourceOptions, link: MirrorLink | undefined): Promise<Target> {
  const { source, sourceConfig } = options;
  if (options.sourceProfile !== undefined && sourceConfig !== undefined)
    throw usageError('--source-profile and --source-config exclude each other');
  const login = sourceLogin(options, link);
  const addresses =
    source === undefined ? undefined : addressList(source).map((each) => (each.includes('://') ? each : SCHEME + each));
  if (login === undefined) {
    const bootstrap = addresses ?? link?.sourceAddresses;
    if (bootstrap === undefined)
      throw usageError('the source is missing', 'add --source, --source-profile or --source-config');
    return { bootstrap, security: {} };
  }
  const wanted = {
    ...(addresses && { bootstrapServer: addresses.join() }),
    ...login,
  };
  // That variable names the target.
  const io = { ...context.io, env: { ...context.io.env, MOLDAU_BOOTSTRAP_SERVER: undefined } };
  return await findTarget(wanted, io, context);
}
