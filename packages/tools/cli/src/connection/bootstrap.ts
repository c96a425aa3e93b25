import { readdirSync } from 'node:fs';
import path from 'node:path';
import { type NodeInfo, readNodeInfo } from '@moldau/server';
import { usageError } from '../cli-error.ts';
import type { CliIo } from '../io.ts';

const DATA_DIRECTORY = '.moldau';
/** gRPC addresses of the brokers that `npm start` runs. */
const DEFAULT_ADDRESSES = ['127.0.0.1:19100', '127.0.0.1:19101', '127.0.0.1:19102'];

/**
 * Returns the addresses of the first brokers to contact: the named ones, else those of the local
 * cluster, whose nodes write their listeners to `.moldau/<node>/node.json`, else {@link DEFAULT_ADDRESSES}. The address
 * of a Kafka listener of the local cluster is replaced by the gRPC address of the same broker.
 *
 * @throws CliError
 */
export async function bootstrapAddresses(named: string | undefined, io: CliIo): Promise<readonly string[]> {
  if (named === undefined || named === '') {
    const found = (await localBrokers(io.directory)).map(({ grpc }) => grpc);
    return found.length > 0 ? found : DEFAULT_ADDRESSES;
  }
  const addresses = addressList(named);
  const local = await localBrokers(io.directory);
  return [...new Set(addresses.map((each) => local.find(({ kafka }) => isSameHere(each, kafka))?.grpc ?? each))];
}

/** Splits a list of addresses. @throws CliError */
export function addressList(named: string): readonly string[] {
  if (named.includes('@')) throw usageError('an address cannot contain a login', 'npx moldau profile create --help');
  // Such a text may be a connection string with a key, so the message does not repeat it.
  if (named.includes('=')) throw usageError('an address cannot contain "="', 'write HOST:PORT,HOST:PORT');
  // A list that a script put together may end with a comma.
  const parts = named.split(',').map((address) => address.trim());
  const addresses = parts.filter((address) => address !== '');
  if (addresses.length === 0)
    throw usageError(`${JSON.stringify(named)} contains no address`, 'write HOST:PORT,HOST:PORT');
  for (const address of addresses) {
    if (!/^.+:\d+$/.test(address))
      throw usageError(`${JSON.stringify(address)} is not an address`, 'write HOST:PORT,HOST:PORT');
  }
  return addresses;
}

/** Gives each address without a scheme that of the first address, else `fallback`. */
export function withSchemes(addresses: readonly string[], fallback = ''): readonly string[] {
  const [scheme = fallback] = /^.*:\/\//.exec(addresses[0] ?? '') ?? [];
  return addresses.map((address) => (address.includes('://') ? address : scheme + address));
}

/** Brokers of the local cluster in `directory`. */
async function localBrokers(directory: string): Promise<readonly NodeInfo[]> {
  const data = path.join(directory, DATA_DIRECTORY);
  const names = namesIn(data);
  const nodes = await Promise.all(names.map((name) => readNodeInfo(path.join(data, name))));
  return nodes.filter((node) => node !== undefined).filter(({ role }) => role !== 'controller');
}

/** Kafka tutorials use localhost:9092, so `localhost` must match a listener on 127.0.0.1. */
function isSameHere(address: string, kafka: string | undefined): boolean {
  return kafka !== undefined && address.replace(/^(localhost|\[::1\]):/, '127.0.0.1:') === kafka;
}

/** Is synchronous, so that a command on simulated ports waits for nothing in real time. */
function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort();
  } catch (error) {
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) return [];
    throw error;
  }
}
