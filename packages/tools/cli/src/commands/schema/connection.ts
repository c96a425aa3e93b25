import path from 'node:path';
import { isLoopback } from '@moldau/base';
import {
  ERROR_CODES,
  RegistryClient,
  type RegistryClientOptions,
  RegistryError,
  type RegistryLogin,
} from '@moldau/registry-client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import { configuredRegistry } from '../../connection/registry-config.ts';
import { readSecret } from '../../connection/secret.ts';
import type { Context } from '../../context.ts';
import { readSmallFile } from '../../input/small-file.ts';

/** By the status of a rejection. */
const HINTS: Readonly<Record<number, string>> = {
  401: 'give --user and the password in MOLDAU_REGISTRY_PASSWORD, or a token in MOLDAU_REGISTRY_TOKEN; in a properties file, check basic.auth.user.info',
  404: 'see what exists with npx moldau schema list --deleted',
  409: 'see the changes with npx moldau schema diff SUBJECT -f FILE',
};

export interface RegistryFlags {
  readonly url?: string | undefined;
  readonly user?: string | undefined;
  readonly ca?: string | undefined;
}

/** What applies where no flag is given: first the variables, then the properties file. */
interface RegistryDefaults {
  /** How the names of the variables begin. */
  readonly prefix: string;
  readonly configured: RegistryClientOptions | undefined;
}

/** Runs a command with the client of a registry, and explains its failures. @throws CliError */
export async function withRegistry(
  context: Context,
  flags: RegistryFlags,
  work: (registry: RegistryClient) => Promise<number>,
): Promise<number> {
  try {
    const defaults = await defaultsOf(context, flags);
    const option = loginOption(context);
    if (option !== undefined && !context.options.isConfigOfEnv && defaults.configured === undefined)
      context.warn(
        `${option} has no effect on this command: it has no schema.registry.url, or another registry is named`,
      );
    return await work(await registryClient(context, flags, defaults));
  } catch (error) {
    throw error instanceof RegistryError ? toCliError(error) : error;
  }
}

/** Reads the login, and sends nothing. @throws CliError, RegistryError */
export async function registryClient(
  context: Context,
  flags: RegistryFlags,
  defaults?: RegistryDefaults,
): Promise<RegistryClient> {
  return new RegistryClient(await optionsOf(context, flags, defaults ?? (await defaultsOf(context, flags))));
}

/** Returns undefined if what the call asks for does not exist. */
export async function unlessMissing<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RegistryError && error.status === 404 && error.errorCode !== 404) return undefined;
    throw error;
  }
}

/** @throws CliError */
export function versionOf(text = 'latest'): number | 'latest' {
  if (text === 'latest') return text;
  if (/^[1-9]\d{0,9}$/.test(text)) return Number(text);
  throw usageError(`${JSON.stringify(text)} is not a version`, 'write a number from 1, or latest');
}

/** The current profile counts only if nothing else names a registry. */
async function defaultsOf(context: Context, flags: RegistryFlags): Promise<RegistryDefaults> {
  const prefix = 'MOLDAU_REGISTRY';
  const url = flags.url ?? (context.io.env[`${prefix}_URL`] || undefined);
  const readsFile = url === undefined || loginOption(context) !== undefined;
  const configured = readsFile ? await configuredRegistry(context, context.options, url) : undefined;
  if (configured !== undefined && loginOption(context) === undefined)
    context.note('using the registry of the current profile, from schema.registry.url of its properties file');
  return { prefix, configured };
}

function loginOption({ options }: Context): string | undefined {
  if (options.commandConfig !== undefined) return '--command-config';
  return options.profile === undefined ? undefined : '--profile';
}

async function optionsOf(
  context: Context,
  flags: RegistryFlags,
  { prefix, configured }: RegistryDefaults,
): Promise<RegistryClientOptions> {
  const { env, directory } = context.io;
  const { url = env[`${prefix}_URL`] || String(configured?.url ?? 'http://127.0.0.1:8081'), ca = env[`${prefix}_CA`] } =
    flags;
  // The login in the variables is meant for another registry than one that only the file names.
  const isNamed = configured === undefined || Boolean(flags.url ?? flags.user ?? env[`${prefix}_URL`]);
  const given = isNamed ? await loginOf(context, flags.user ?? env[`${prefix}_USER`], prefix) : undefined;
  const login = given ?? configured?.login;
  for (const each of url.split(',').flatMap((text) => (URL.canParse(text) ? [new URL(text)] : [])))
    if ((login || each.password) && each.protocol === 'http:' && !isLoopback(each.hostname.replace(/^\[|\]$/g, '')))
      context.note(`the login goes to ${each.host} without TLS`);
  return {
    url,
    login,
    tls: ca ? { ...configured?.tls, ca: await readSmallFile(path.resolve(directory, ca)) } : configured?.tls,
  };
}

async function loginOf(
  { io }: Context,
  username: string | undefined,
  prefix: string,
): Promise<RegistryLogin | undefined> {
  const token = io.env[`${prefix}_TOKEN`];
  if (!username) return token ? { token } : undefined;
  const variable = `${prefix}_PASSWORD`;
  const isTyped = io.env[variable] === undefined && io.stdin.isTTY === true;
  return {
    username,
    password: await readSecret(`password of ${username}`, isTyped ? {} : { env: variable }, io),
  };
}

export function toCliError({ failure, message, status, errorCode }: RegistryError): CliError {
  if (failure === 'invalid-argument') return usageError(message);
  if (failure === 'aborted') return new CliError('ABORTED', message, { exitCode: EXIT.interrupted });
  if (failure === 'unreachable' || failure === 'timed-out')
    return new CliError(failure === 'timed-out' ? 'TIMED_OUT' : 'UNREACHABLE', message, {
      exitCode: EXIT.unreachable,
      hint: /certificate/.test(message)
        ? 'name its authority with --ca'
        : 'start a registry with npx moldau registry, or name one with --url',
    });
  if (errorCode === 404)
    return new CliError('FAILED', message, {
      exitCode: EXIT.someFailed,
      hint: 'check that --url names a schema registry',
    });
  const name = Object.entries(ERROR_CODES).find(([, code]) => code === errorCode)?.[0];
  const code = name?.replace(/[A-Z]/g, '_$&').toUpperCase() ?? (status === 401 ? 'AUTHENTICATION_FAILED' : 'FAILED');
  return new CliError(code, message, { exitCode: EXIT.someFailed, hint: HINTS[status] ?? '' });
}
