import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { initAuthority, lockedNodeSettings } from '@moldau/cli/authority';
import { freePort } from '@moldau/harness';
import { HOST, LocalCluster, type LocalClusterOptions } from '@moldau/local-cluster';
import { NODE_FILE } from './programs.ts';

/** Real processes with the settings of `moldau security init`. The super user is the certificate of `admin`. */
export interface LockedCluster {
  /** Its `bootstrap` (gRPC) takes a login or a certificate, and its `kafkaBootstrap` is SASL_SSL. */
  readonly local: LocalCluster;
  /** Kafka listeners that require a certificate and no login. */
  readonly sslBootstrap: readonly string[];
  /** The `--dir` of `moldau security`: `ca.pem`, `users/NAME/keystore.pem`, `users/NAME/client.properties`. */
  readonly directory: string;
  /** Returns the TLS options of a client, with the certificate of this user if one is named. */
  tls(user?: string): { readonly ca: string; readonly cert?: string; readonly key?: string };
  close(): Promise<void>;
}

/** Starts one controller and one broker, unless the options say otherwise. `users` get certificates. */
export async function startLockedCluster(
  options: Pick<LocalClusterOptions, 'brokers' | 'controllers' | 'settings'> & {
    readonly users?: readonly string[];
  } = {},
): Promise<LockedCluster> {
  const { brokers = 1, controllers = 1, settings = [], users = [] } = options;
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-e2e-'));
  const directory = path.join(data, 'security');
  await initAuthority({ directory, users });
  // One range for all ports, so that they differ: first those for SSL, then the usual ones.
  const first = await freePort(4 * brokers + 2 * controllers);
  const sslBootstrap = Array.from({ length: brokers }, (_, index) => `${HOST}:${first + index}`);
  const local = await LocalCluster.start({
    data,
    brokers,
    controllers,
    port: first + brokers,
    entryFile: NODE_FILE,
    restart: false,
    settings: new Map([...lockedNodeSettings(path.join(directory, 'nodes/localhost')), ...settings]),
    settingsOf: ({ role, id, grpcPort, kafkaPort }) => {
      const listeners = `GRPC://${HOST}:${grpcPort},KAFKA://${HOST}:${kafkaPort},SSL://${sslBootstrap[id - 1]}`;
      return new Map(role === 'broker' ? [['listeners', listeners]] : []);
    },
  });
  const close = async (): Promise<void> => {
    await local.killAll();
    rmSync(data, { recursive: true, maxRetries: 20, retryDelay: 100 });
  };
  try {
    await local.untilReady();
  } catch (error) {
    await close();
    throw error;
  }
  return { local, sslBootstrap, directory, tls: (user) => clientTls(directory, user), close };
}

/** Reads the TLS options of a client from the directory of an authority. */
export function clientTls(directory: string, user?: string): ReturnType<LockedCluster['tls']> {
  const ca = readFileSync(path.join(directory, 'ca.pem'), 'utf8');
  if (user === undefined) return { ca };
  const store = readFileSync(path.join(directory, 'users', user, 'keystore.pem'), 'utf8');
  return { ca, cert: store, key: store };
}
