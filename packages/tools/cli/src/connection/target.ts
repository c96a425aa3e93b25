import type { ClientSecurity } from '@moldau/client';
import { usageError } from '../cli-error.ts';
import type { CliIo } from '../io.ts';
import { addressList, bootstrapAddresses, withSchemes } from './bootstrap.ts';
import { readCommandConfig } from './command-config.ts';
import { type Profile, securityOf } from './profile.ts';
import { ProfileStore } from './profile-store.ts';
import type { Notices } from './properties-file.ts';

/** The global options that choose a cluster. */
export interface TargetOptions {
  readonly bootstrapServer?: string;
  readonly profile?: string;
  readonly commandConfig?: string;
  /** Whether `commandConfig` comes from MOLDAU_COMMAND_CONFIG, and not from the flag. */
  readonly isConfigOfEnv?: boolean;
}

/** The cluster of a command, and how to log in there. */
export interface Target {
  readonly bootstrap: readonly string[];
  readonly security: ClientSecurity;
  /** Name of the profile that applies. */
  readonly profile?: string;
  /** Whether a properties file applies that also names a schema registry. */
  readonly namesRegistry?: boolean;
}

/**
 * Chooses the cluster: by flags, else by the environment, else by the current profile, else the local one. A profile
 * applies only to its own addresses.
 *
 * @throws CliError
 */
export async function findTarget(options: TargetOptions, io: CliIo, notices: Notices): Promise<Target> {
  if (options.commandConfig !== undefined) return await configuredTarget(options.commandConfig, options, io, notices);
  const found = await findProfile(options, io, notices);
  if (found === undefined)
    return { bootstrap: await bootstrapAddresses(namedAddresses(options, io), io), security: {} };
  const { name, profile, bootstrap } = found;
  if (profile.commandConfig === undefined) return { bootstrap, security: await securityOf(profile, io), profile: name };
  const config = await readCommandConfig(profile.commandConfig, { directory: io.directory, notices, named: bootstrap });
  return { ...config, bootstrap, profile: name };
}

/** Returns the properties file that {@link findTarget} would read, and asks for no secret. @throws CliError */
export async function findConfigFile(options: TargetOptions, io: CliIo): Promise<string | undefined> {
  checkOneLogin(options);
  return options.commandConfig ?? (await findProfile(options, io))?.profile.commandConfig;
}

async function findProfile(
  options: TargetOptions,
  io: CliIo,
  notices?: Notices,
): Promise<{ readonly name: string; readonly profile: Profile; readonly bootstrap: readonly string[] } | undefined> {
  const store = new ProfileStore(io.env);
  const name = options.profile ?? (io.env['MOLDAU_PROFILE'] || (await store.current()));
  if (name === undefined) return undefined;
  const profile = await store.read(name);
  const own = withSchemes(addressList(profile.bootstrapServer));
  const named = namedAddresses(options, io);
  const bootstrap = named ? withSchemes(addressList(named)) : own;
  const foreign = bootstrap.find((address) => !own.includes(address));
  if (foreign === undefined) return { name, profile, bootstrap };
  const problem = `${foreign} is not an address of profile ${name}`;
  if (options.profile !== undefined) throw usageError(problem, 'leave out -b, or create a profile for this address');
  notices?.note(`${problem}: connecting without the profile`);
  return undefined;
}

function namedAddresses({ bootstrapServer, profile }: TargetOptions, { env }: CliIo): string | undefined {
  return bootstrapServer ?? (profile === undefined ? env['MOLDAU_BOOTSTRAP_SERVER'] : undefined);
}

async function configuredTarget(file: string, options: TargetOptions, io: CliIo, notices: Notices): Promise<Target> {
  checkOneLogin(options);
  const addressesOf = async (list: string | undefined): Promise<readonly string[]> =>
    list ? await bootstrapAddresses(list, io) : [];
  const ofEnv = io.env['MOLDAU_BOOTSTRAP_SERVER'];
  const config = await readCommandConfig(file, {
    directory: io.directory,
    notices,
    named: options.bootstrapServer === undefined ? undefined : await addressesOf(options.bootstrapServer),
    fallback: () => addressesOf(ofEnv),
  });
  // A flag goes before a variable, but nothing tells which of two variables is meant.
  if (options.isConfigOfEnv && ofEnv) {
    // For the local cluster, `addressesOf` replaces Kafka listeners. The file may name those.
    const named = [...addressList(ofEnv), ...(await addressesOf(ofEnv))].map(hostAndPort);
    if (!config.bootstrap.some((address) => named.includes(hostAndPort(address))))
      throw usageError(
        `MOLDAU_BOOTSTRAP_SERVER names ${ofEnv}, but bootstrap.servers in MOLDAU_COMMAND_CONFIG (${file}) names ${config.bootstrap.map(hostAndPort).join()}`,
        'unset one of the variables, or choose the cluster with -b or --command-config',
      );
  }
  if (config.bootstrap.length > 0) return config;
  throw usageError(
    `${file} has no bootstrap.servers`,
    'add that setting, or name the brokers with -b kafka://HOST:PORT (the source of a mirror with --source)',
  );
}

function hostAndPort(address: string): string {
  return address.replace(/^\w+:\/\//, '').toLowerCase();
}

function checkOneLogin({ profile, commandConfig }: TargetOptions): void {
  if (profile !== undefined && commandConfig !== undefined)
    throw usageError('--profile and --command-config exclude each other');
}
