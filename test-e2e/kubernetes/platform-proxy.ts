/** Traefik as the Ingress controller of one release. It runs in the hub, and checks the certificate of the console. */
import path from 'node:path';
import { installConda } from '../support/conda.ts';
import { required } from '../support/installed.ts';
import { flags } from './cluster/hub.ts';
import type { Release } from './release.ts';

/** Makes curl send all requests to the proxy, whose own certificate is self-signed. */
export const THROUGH_PROXY: readonly string[] = ['--insecure', '--connect-to', '::127.0.0.1:443'];
export const SERVICE_ANNOTATIONS = {
  'traefik.ingress.kubernetes.io/service.serverstransport': 'console@file',
} as const;

/** Returns how to end the proxy. */
export async function startProxy({ cluster: { hub }, namespace, authority }: Release): Promise<() => Promise<unknown>> {
  const folder = required(await installConda('traefik', ['traefik=3.7.1']));
  const transport = {
    serverName: `moldau-console.${namespace}.svc.cluster.local`,
    rootCAs: [path.join(authority, 'ca.pem')],
  };
  const options = flags({
    'global.checkNewVersion': false,
    'entryPoints.https.address': '127.0.0.1:443',
    'entryPoints.https.http.tls': true,
    'providers.kubernetesIngress.namespaces': namespace,
    'providers.file.filename': hub.write('traefik-transports.yaml', {
      http: { serversTransports: { console: transport } },
    }),
  });
  await hub.serve('traefik', [path.join(folder, 'bin/traefik'), ...options]);
  return () => hub.signal('traefik', 'SIGTERM');
}
