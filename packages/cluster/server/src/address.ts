import { isIPv6 } from 'node:net';
import { ConfigError } from '@moldau/settings';

/** Host and port. An IPv6 host has no brackets here. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export const PORT_MAX = 65_535;
/** Addresses that mean all interfaces. Clients cannot connect to them. */
const WILDCARDS: ReadonlySet<string> = new Set(['0.0.0.0', '::']);

/** @throws ConfigError unless the text is host:port; an empty host means all interfaces, as in Kafka's listeners */
export function parseAddress(text: string, where: string): Address {
  const match = /^(?:\[([^\]]+)\]|([^:[\]]*)):(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  if (!match || port > PORT_MAX) {
    throw new ConfigError(`${where} must be host:port (IPv6: [host]:port), not ${JSON.stringify(text)}`);
  }
  return { host: match[1] ?? (match[2] || '0.0.0.0'), port };
}

export function formatAddress({ host, port }: Address): string {
  return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
}

export function isWildcard(host: string): boolean {
  return WILDCARDS.has(host);
}
