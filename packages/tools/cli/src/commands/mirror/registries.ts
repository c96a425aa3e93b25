import { type Client, MoldauError } from '@moldau/client';
import type { Call, LinkScope, Registries } from '@moldau/mirror';
import type { MirrorLink } from '@moldau/proto';
import type { SchemaImport } from '@moldau/registry';
import { type RegistryCallOptions, RegistryClient, RegistryError } from '@moldau/registry-client';
import { CliError, usageError } from '../../cli-error.ts';
import { configuredRegistry } from '../../connection/registry-config.ts';
import type { Context } from '../../context.ts';
import { registryClient } from '../schema/connection.ts';
import { type SourceOptions, sourceLogin } from './source.ts';

/** How the names of the variables for each registry begin. */
const PREFIXES = { sourceRegistry: 'MOLDAU_SOURCE_REGISTRY', targetRegistry: 'MOLDAU_REGISTRY' } as const;
const LOGIN_HINT =
  'a login or an authority is used only if MOLDAU_SOURCE_REGISTRY_URL, MOLDAU_REGISTRY_URL or schema.registry.url of the properties file has the URL of its registry';

type Side = keyof typeof PREFIXES;

/** The options of an import of schemas. */
export interface RegistryOptions {
  readonly sourceRegistry?: string;
  readonly registry?: string;
  readonly registries?: boolean;
}

/** Returns the fields of a link for which an option is given. @throws CliError */
export function registryScope(options: RegistryOptions): Partial<Pick<LinkScope, Side>> {
  const { sourceRegistry, registry, registries = true } = options;
  if ((sourceRegistry ?? registry) === undefined) return registries ? {} : { sourceRegistry: '', targetRegistry: '' };
  if (!registries) throw usageError('--no-registries excludes --source-registry and --registry');
  if (sourceRegistry === undefined || registry === undefined)
    throw usageError('an import of schemas needs both --source-registry and --registry');
  if (sourceRegistry === registry) throw usageError('--source-registry and --registry name the same registry');
  for (const url of [...sourceRegistry.split(','), ...registry.split(',')]) checkUrl(url);
  return { sourceRegistry, targetRegistry: registry };
}

/**
 * Returns the registries of links, and connects only when one is used. A login goes only to a URL that an option, a
 * variable or a file of this machine names, so whoever can change a link cannot redirect it.
 */
export function openRegistries(
  context: Context,
  cluster: Client,
  options: RegistryOptions & SourceOptions,
): Registries {
  const named = registryScope(options);
  const clientOf = async (link: MirrorLink, side: Side): Promise<RegistryClient> => {
    const [url, prefix] = [link[side], PREFIXES[side]];
    const isNamed = url === (named[side] ?? context.io.env[`${prefix}_URL`]);
    const login = side === 'sourceRegistry' ? sourceLogin(options, link) : context.options;
    const configured = login && (await configuredRegistry(context, login, url));
    if (isNamed) return await registryClient(context, { url }, { prefix, configured });
    return new RegistryClient(configured ?? { url });
  };
  // With the URLs swapped, an import would close the registry that is in use.
  const targetOf = async (link: MirrorLink, call: RegistryCallOptions): Promise<RegistryClient> => {
    const target = await clientOf(link, 'targetRegistry');
    if ((await target.clusterId(call)) === (await cluster.admin().describeCluster(call)).clusterId) return target;
    const message = `the registry at ${link.targetRegistry} belongs to another cluster: --registry must name that of the cluster with the copies`;
    throw new MoldauError('INVALID_ARGUMENT', message);
  };
  let last: { readonly urls: string; readonly schemas: SchemaImport } | undefined;
  const importOf = async (link: MirrorLink, call: RegistryCallOptions): Promise<SchemaImport> => {
    const urls = `${link.sourceRegistry} ${link.targetRegistry}`;
    if (last?.urls !== urls) {
      const clients = { source: await clientOf(link, 'sourceRegistry'), target: await targetOf(link, call) };
      last = { urls, schemas: new (await import('@moldau/registry')).SchemaImport(clients) };
    }
    return last.schemas;
  };
  return {
    compare: (link, limits) => overHttp(limits, async (call) => (await importOf(link, call)).compare(call)),
    copy: (link, mayChange, limits) =>
      overHttp(limits, async (call) => (await importOf(link, call)).copy(mayChange, call)),
    endImport: (link, jump, limits) =>
      overHttp(limits, async (call) =>
        (await import('@moldau/registry')).endImport(await targetOf(link, call), jump, call),
      ),
  };
}

/** Tells how to open the registry of an import that ends without a failover. */
export function noteImportMode(context: Context, { targetRegistry, state }: MirrorLink): void {
  if (targetRegistry === '' || state === 'failed-over') return;
  context.note(
    `the registry stays closed to new schemas. To open it: moldau schema mode :.__GLOBAL: --reset --url ${targetRegistry}`,
  );
}

/** Gives the work a signal of the web's kind, and turns its failures into those of a mirror. @throws MoldauError */
async function overHttp<T>({ timeoutMs, signal }: Call, work: (call: RegistryCallOptions) => Promise<T>): Promise<T> {
  const aborter = new AbortController();
  const abort = (): void => aborter.abort();
  if (signal?.aborted) abort();
  signal?.addEventListener('abort', abort);
  try {
    return await work({ timeoutMs, signal: aborter.signal });
  } catch (cause) {
    if (cause instanceof CliError) throw new MoldauError('INVALID_ARGUMENT', cause.message, { cause });
    if (!(cause instanceof RegistryError)) throw cause;
    const { failure, status, message, retriable } = cause;
    const code = failure === 'aborted' ? 'ABORTED' : retriable ? 'TIMED_OUT' : 'INVALID_REQUEST';
    const hint = status === 401 || message.includes('certificate') ? ` (${LOGIN_HINT})` : '';
    throw new MoldauError(code, message + hint, { cause });
  } finally {
    signal?.removeEventListener('abort', abort);
  }
}

/** The messages omit the text, because it may contain a password. @throws CliError */
function checkUrl(text: string): void {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:')
    throw usageError('the address of a registry is not a URL', 'write http://HOST:PORT or https://HOST:PORT');
  if (url.username + url.password + url.search + url.hash !== '')
    throw usageError(
      'a mirror stores the URLs of its registries, so they must have no login and no query',
      'set MOLDAU_SOURCE_REGISTRY_USER and MOLDAU_SOURCE_REGISTRY_PASSWORD, or those of MOLDAU_REGISTRY',
    );
  if (url.pathname.includes('/contexts/'))
    throw usageError('a mirror imports all contexts of a registry', 'remove /contexts/NAME from the URL');
}
