import { CliError, usageError } from '../../cli-error.ts';
import { addressList } from '../../connection/bootstrap.ts';
import { readCommandConfig } from '../../connection/command-config.ts';
import { checkProfile, filesOf, hasTls, mechanismOf, type Profile } from '../../connection/profile.ts';
import { ProfileStore } from '../../connection/profile-store.ts';
import type { Context } from '../../context.ts';
import { readSmallFile } from '../../input/small-file.ts';
import type { JsonError } from '../../output/json.ts';
import type { ListingSpec } from '../../output/listing.ts';

/** A profile without its commands, because they may contain secrets. */
interface ProfileRow {
  readonly name: string;
  readonly current: boolean;
  readonly addresses: readonly string[];
  /** null: the file of `commandConfig` decides. */
  readonly tls: boolean | null;
  readonly login: string | null;
  readonly user: string | null;
  readonly commandConfig: string | null;
}

const PROFILES: ListingSpec<ProfileRow> = {
  kind: 'ProfileList',
  columns: [
    { header: 'PROFILE', value: ({ name }) => name },
    { header: 'CURRENT', value: ({ current }) => (current ? 'yes' : 'no') },
    { header: 'ADDRESSES', value: ({ addresses }) => addresses.join(',') },
    { header: 'TLS', value: ({ tls }) => (tls === null ? 'see file' : tls ? 'yes' : 'no') },
    { header: 'LOGIN', value: ({ login, commandConfig }) => login ?? commandConfig ?? '' },
    { header: 'USER', value: ({ user }) => user ?? '' },
  ],
};

/** Stores the options of the command, with the global `-b` and `--command-config`. @throws CliError */
export async function createProfile(context: Context, name: string, options: object): Promise<number> {
  const { io } = context;
  const { commandConfig, bootstrapServer: list } = context.options;
  const named = list ? addressList(list) : undefined;
  const config =
    commandConfig === undefined
      ? undefined
      : await readCommandConfig(commandConfig, { directory: io.directory, notices: context, named });
  const bootstrapServer = list === '' ? undefined : (config?.bootstrap.join() ?? list);
  const given: unknown = { ...(bootstrapServer && { bootstrapServer }), ...(config && { commandConfig }), ...options };
  checkProfile(given);
  const files = filesOf(given, io.directory);
  for (const file of Object.values(files)) await readSmallFile(file);
  const profile = { ...given, ...files };
  const store = new ProfileStore(io.env);
  const row = rowOf(name, profile, await currentOf(context, store));
  if (!isDryRun(context)) {
    if (store.names().includes(name)) await context.confirm(`this replaces profile ${name}. This cannot be undone`);
    store.write(name, profile);
    if (!row.current) context.note(`use it with --profile ${name}, or always: npx moldau profile use ${name}`);
  }
  return await context.show({ ...PROFILES, items: [row] });
}

/** @throws CliError */
export async function useProfile(
  context: Context,
  name: string | undefined,
  { none = false }: { readonly none?: boolean },
): Promise<number> {
  if (none === (name !== undefined)) throw usageError('give either the name of a profile or --none');
  const store = new ProfileStore(context.io.env);
  if (name !== undefined) await store.read(name);
  if (!isDryRun(context)) store.use(name);
  for (const variable of ['MOLDAU_PROFILE', 'MOLDAU_BOOTSTRAP_SERVER', 'MOLDAU_COMMAND_CONFIG']) {
    if (context.io.env[variable]) context.note(`${variable} is set, and takes precedence in this shell`);
  }
  return await listProfiles(context);
}

export async function listProfiles(context: Context): Promise<number> {
  const store = new ProfileStore(context.io.env);
  const current = await currentOf(context, store);
  const items: ProfileRow[] = [];
  const errors: JsonError[] = [];
  for (const name of store.names()) {
    try {
      items.push(rowOf(name, await store.read(name), current));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push({ name, code: error.code, message: error.message, hint: error.hint });
    }
  }
  return await context.show({ ...PROFILES, items, errors });
}

/** @throws CliError */
export async function deleteProfile(context: Context, name: string): Promise<number> {
  const store = new ProfileStore(context.io.env);
  store.mustHave(name);
  if (!isDryRun(context)) {
    await context.confirm(`this deletes profile ${name}. This cannot be undone`);
    await store.delete(name);
    context.note(`profile ${name} is deleted; the table has those that remain`);
  }
  return await listProfiles(context);
}

async function currentOf({ io }: Context, store: ProfileStore): Promise<string | undefined> {
  return io.env['MOLDAU_PROFILE'] || (await store.current());
}

function isDryRun(context: Context): boolean {
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  return context.options.dryRun === true;
}

function rowOf(name: string, profile: Profile, current: string | undefined): ProfileRow {
  const { user = null, commandConfig = null } = profile;
  return {
    name,
    current: name === current,
    addresses: addressList(profile.bootstrapServer),
    tls: commandConfig === null ? hasTls(profile) : null,
    login: mechanismOf(profile) ?? (profile.cert === undefined ? null : 'certificate'),
    user,
    commandConfig,
  };
}
