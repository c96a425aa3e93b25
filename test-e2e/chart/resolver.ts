/**
 * Stands in for the DNS of Kubernetes in a process of a local pod. The file of HOSTS_FILE has the addresses of each name,
 * and is read for each lookup. No other name resolves.
 */
import dns from 'node:dns';
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import process from 'node:process';

async function lookUp(name: string): Promise<dns.LookupAddress[]> {
  const { HOSTS_FILE = '' } = process.env;
  const hosts: Record<string, string[]> = JSON.parse(readFileSync(HOSTS_FILE, 'utf8'));
  const addresses = isIP(name) === 0 ? (hosts[name] ?? []) : [name];
  if (addresses.length === 0) throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: 'ENOTFOUND' });
  return addresses.map((address) => ({ address, family: 4 }));
}

// grpc-js uses the first, and node:net the second.
Object.assign(dns.promises, { lookup: lookUp });
Object.assign(dns, {
  lookup(name: string, { all }: dns.LookupOptions, done: (error: unknown, ...found: unknown[]) => void): void {
    lookUp(name).then((found) => (all === true ? done(null, found) : done(null, found[0]?.address, 4)), done);
  },
});
