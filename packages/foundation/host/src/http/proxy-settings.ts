/** Decides from the environment which proxy a request takes. docs/decisions/README.md gives the reasons. */
import { BlockList, isIP } from 'node:net';
import { isLoopback } from '@moldau/base';
import { hostOfUrl, portOfUrl } from './url-address.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** A proxy is misconfigured, cannot be reached, or rejects a request. No message shows its login. */
export class ProxyError extends Error {
  override readonly name = 'ProxyError';
  readonly code = 'ERR_PROXY';
}

/** Whether the user has switched on proxies, in one of the ways that Node defines. */
export function usesProxies(env: Environment, execArgv: readonly string[]): boolean {
  const flags = [...(env['NODE_OPTIONS']?.split(/\s+/) ?? []), ...execArgv];
  const flag = flags.findLast((each) => /^--(no-)?use-env-proxy$/.test(each));
  return flag === undefined ? env['NODE_USE_ENV_PROXY'] === '1' : flag === '--use-env-proxy';
}

/** Returns the proxy for a URL, or undefined for a direct connection. @throws ProxyError */
export function proxyFor(url: URL, env: Environment): URL | undefined {
  // The name in lower case counts first, as in curl and Node.
  const variable = (name: string): string => env[name.toLowerCase()] || env[name] || '';
  const name = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const text = variable(name);
  if (text === '' || isLoopback(hostOfUrl(url))) return undefined;
  const exceptions = variable('NO_PROXY').toLowerCase();
  if (exceptions.split(/[\s,]+/).some((entry) => entry !== '' && matches(entry, url))) return undefined;
  const proxy = URL.parse(text.includes('://') ? text : `http://${text}`);
  if (proxy?.protocol === 'http:' || proxy?.protocol === 'https:') return proxy;
  throw new ProxyError(`${name} is not the URL of an HTTP proxy: write http://HOST:PORT or https://HOST:PORT`);
}

/** An entry of NO_PROXY is `*`, a range of addresses, or an address or a domain with an optional port. */
function matches(entry: string, url: URL): boolean {
  const host = hostOfUrl(url);
  if (entry === '*' || entry === host || isInRange(host, entry)) return true;
  const [, name = '', port] = /^(?:\*?\.)?(.*?)(?::(\d+))?$/.exec(entry) ?? [];
  if (port !== undefined && Number(port) !== portOfUrl(url)) return false;
  return url.hostname === name || (isIP(host) === 0 && host.endsWith(`.${name}`));
}

/** A range is `10.0.0.0/8` or `10.0.0.1-10.0.0.9`. A host name is in no range: it is not resolved. */
function isInRange(host: string, range: string): boolean {
  const [, first = '', bits, last = ''] = /^([^/-]+)(?:\/(\d+)|-(.+))$/.exec(range) ?? [];
  const version = isIP(host);
  if (version === 0 || isIP(first) !== version) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const list = new BlockList();
  try {
    if (bits === undefined) list.addRange(first, last, family);
    else list.addSubnet(first, Number(bits), family);
  } catch {
    throw new ProxyError(`${range} in NO_PROXY is not a range of addresses: write it as 10.0.0.0/8`);
  }
  return list.check(host, family);
}
