import { userSlip, utf8Text } from '@moldau/base';
import type { NewPassword, ScramMechanismName, UserDescription } from '@moldau/client';
import { deleteUsers, describeUserVersions, partsOf } from '@moldau/client/parts';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import { readSecret, SECRET_BYTES_MAX } from '../../connection/secret.ts';
import type { Context } from '../../context.ts';
import { inputUpTo } from '../../input/small-file.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { warnOfSlips } from '../../output/name-slips.ts';

export interface PasswordOptions {
  readonly mechanism?: ScramMechanismName;
  readonly iterations?: number;
  readonly passwordEnv?: string;
}

const USERS: ListingSpec<UserDescription> = {
  kind: 'UserList',
  columns: [
    { header: 'USER', value: ({ name }) => name },
    { header: 'MECHANISMS', value: ({ credentials }) => credentials.map(({ mechanism }) => mechanism).join(',') },
    { header: 'ITERATIONS', value: ({ credentials }) => credentials.map(({ iterations }) => iterations).join(',') },
  ],
};

export async function listUsers(context: Context): Promise<number> {
  const items = await (await context.admin()).describeUsers([], context.call);
  warnOfSlips(
    context,
    items.map(({ name }) => userSlip(name)),
  );
  return await context.show({ ...USERS, items });
}

/** @throws CliError if the user exists */
export async function createUser(context: Context, name: string, options: PasswordOptions): Promise<number> {
  const slip = userSlip(name);
  if (slip !== undefined) throw usageError(slip);
  const users = await (await context.admin()).describeUsers([], context.call);
  if (users.some((user) => user.name === name)) {
    const hint = 'change the password with npx moldau user passwd NAME';
    throw new CliError('DUPLICATE_RESOURCE', `user ${name} already exists`, { exitCode: EXIT.someFailed, hint });
  }
  return await setPassword(context, { name, expectedExists: false }, options);
}

/** @throws MoldauError RESOURCE_NOT_FOUND */
export async function changePassword(context: Context, name: string, options: PasswordOptions): Promise<number> {
  await (await context.admin()).describeUsers([name], context.call);
  return await setPassword(context, { name, expectedExists: true }, options);
}

/** Deletes nobody if one of the users does not exist. @throws MoldauError RESOURCE_NOT_FOUND */
export async function removeUsers(context: Context, names: readonly string[]): Promise<number> {
  const parts = partsOf(await context.client());
  const shown = await describeUserVersions(parts, names, context.call);
  const what = `this deletes ${names.join(', ')}, with their connections, delegation tokens, Allow ACLs and team memberships`;
  const listed = { ...USERS, kind: 'DeletedUserList' };
  if (context.options.dryRun === true) {
    context.note(`${what}: --dry-run, nothing was deleted`);
    return await context.show({ ...listed, items: [] });
  }
  await context.confirm(`${what}. This cannot be undone`);
  await deleteUsers(parts, names, context.call, shown);
  return await context.show({ ...listed, items: shown.map(({ name, credentials }) => ({ name, credentials })) });
}

async function setPassword(
  context: Context,
  { name, expectedExists }: Pick<NewPassword, 'name' | 'expectedExists'>,
  options: PasswordOptions,
): Promise<number> {
  if (context.options.dryRun === true) {
    context.note('nothing was changed: --dry-run');
    return await context.show({ ...USERS, items: [] });
  }
  const { mechanism, iterations, passwordEnv } = options;
  const password = await newPassword(context, name, passwordEnv);
  const wanted = { name, password, mechanisms: mechanism && [mechanism], iterations, expectedExists };
  return await context.show({ ...USERS, items: [await (await context.admin()).setPassword(wanted, context.call)] });
}

/** No flag takes the password itself: arguments are visible to other users, and stay in the history of the shell. */
async function newPassword({ io }: Context, name: string, env: string | undefined): Promise<string> {
  if (env === undefined && io.stdin.isTTY !== true) {
    const bytes = await inputUpTo(io.stdin, SECRET_BYTES_MAX, 'the password');
    const line = utf8Text(bytes, 'the password').replace(/[\r\n]{1,2}$/, '');
    if (/^[^\r\n]+$/.test(line)) return line;
    throw usageError('standard input must hold the password as one line', 'or name a variable with --password-env');
  }
  const password = await readSecret(`new password of ${name}`, { env }, io);
  if (env !== undefined || password === (await readSecret('same password again', {}, io))) return password;
  throw usageError('the two passwords differ: nothing was changed');
}
