import { isIP, isIPv4 } from 'node:net';
import { assert } from './assert.ts';

const PORT_MAX = 65_535;

export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

/** Parses `host:port`, `1.2.3.4:port` or `[::1]:port`. */
export function parseAddress(address: string): HostAndPort {
  const match = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(address);
  const host = match?.[1] ?? match?.[2];
  assert(match !== null && host !== undefined, 'an address is host:port', { address });
  return { host, port: Number(match[3]) };
}

/** Whether an address that a peer has sent can be parsed and dialled. */
export function isDialable(address: string): boolean {
  const port = /^(?:\[[\w:.%-]{1,255}\]|[^\s\p{C}:/?#@[\]]{1,255}):(\d{1,5})$/u.exec(address)?.[1];
  return port !== undefined && Number(port) <= PORT_MAX;
}

/** Formats `host:port`, with brackets around an IPv6 address. */
export function formatAddress({ host, port }: HostAndPort): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Returns the address to dial or bind, with `localhost` replaced by `127.0.0.1`. Node resolves names on the thread pool
 * that also serves the disk; numeric addresses need no lookup.
 */
export function dialAddress(address: string): string {
  const { host, port } = parseAddress(address);
  return formatAddress({ host: host === 'localhost' ? '127.0.0.1' : host, port });
}

/** Whether the text is a numeric IPv4 or IPv6 address without a zone. */
export function isIpAddress(text: string): boolean {
  return isIP(text) !== 0 && !text.includes('%');
}

/** Whether only this machine can connect to the host. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIPv4(host) && host.startsWith('127.'));
}
