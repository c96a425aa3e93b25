import type { ClientSecurity } from '@moldau/client';
import { usageError } from '../cli-error.ts';
import type { CliIo } from '../io.ts';
import { addressList, bootstrapAddresses } from './bootstrap.ts';
import { readCommandConfig } from './command-config.ts';
import { securityOf } from './profile.ts';
import { ProfileStore } from './profile-store.ts';

/** The global options that choose a cluster. */
export interface TargetOptions {
  readonly bootstrapServer?: string;
  readonly profile?: string;
  readonly commandConfig?: string;
}

/** The cluster of a command, and how to log in there. */
export interface Target {
  readonly bootstrap: readonly string[];
  readonly security: ClientSecurity;
  /** Name of the profile that applies. */
  readonly profile?: string;
}

/**
 * Chooses the cluster: by flags, else by the environment, else by the current profile, else the local one. A profile
 * applies only to its own addresses.
 *
 * @throws CliError
 */
export async function findTarget(options: TargetOptions, io: CliIo, note: (text: string) => void): Promise<Target> {
  if (options.commandConfig !== undefined) return await configuredTarget(options.commandConfig, options, io, note);
  const { MOLDAU_BOOTSTRAP_SERVER, MOLDAU_PROFILE } = io.env;
  const isExplicit = options.profile !== undefined;
  const named = options.bootstrapServer ?? (isExplicit ? undefined : MOLDAU_BOOTSTRAP_SERVER);
  const store = new ProfileStore(io.env);
  const name = options.profile ?? (MOLDAU_PROFILE || (await store.current()));
  if (name !== undefined) {
    const profile = await store.read(name);
    const own = withSchemes(profile.bootstrapServer);
    const bootstrap = named ? withSchemes(named) : own;
    const foreign = bootstrap.find((address) => !own.includes(address));
    if (foreign === undefined) return { bootstrap, security: await securityOf(profile, io), profile: name };
    const problem = `${foreign} is not an address of profile ${name}`;
    if (isExplicit) throw usageError(problem, 'leave out -b, or create a profile for this address');
    note(`${problem}: connecting without the profile`);
  }
  return { bootstrap: await bootstrapAddresses(named, io), security: {} };
}

async function configuredTarget(
  file: string,
  options: TargetOptions,
  io: CliIo,
  note: (text: string) => void,
): Promise<Target> {
  if (options.profile !== undefined) throw usageError('--profile and --command-config exclude each other');
  const { bootstrapServer, security } = await readCommandConfig(file, io, note);
  const named = options.bootstrapServer ?? bootstrapServer ?? io.env['MOLDAU_BOOTSTRAP_SERVER'];
  if (!named) throw usageError(`${file} has no bootstrap.servers`, 'add -b kafka://HOST:PORT');
  return { bootstrap: await bootstrapAddresses(named, io), security };
}

/** The scheme of the first address applies to the whole list. */
function withSchemes(list: string): readonly string[] {
  const addresses = addressList(list);
  const [scheme = ''] = /^.*:\/\//.exec(addresses[0] ?? '') ?? [];
  return addresses.map((address) => (address.includes('://') ? address : scheme + address));
}
