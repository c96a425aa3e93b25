import path from 'node:path';
import { initAuthority, lockedNodeSettings } from '@moldau/cli/authority';

/** The certificates of one cluster. Moldau and Kafka get the same kind. */
export interface Certificates {
  /** File with the certificate of the authority. */
  readonly caFile: string;
  /** Settings of a Moldau node. Those of the key store and the trust store are Kafka's too. */
  readonly nodeSettings: ReadonlyMap<string, string>;
  /** Properties with which Kafka's client trusts the authority. */
  readonly clientProperties: readonly string[];
}

/** Creates an authority, and a certificate for the nodes of this machine. */
export async function createCertificates(directory: string): Promise<Certificates> {
  const authority = path.resolve(directory, 'security');
  await initAuthority({ directory: authority });
  const caFile = path.join(authority, 'ca.pem');
  return {
    caFile,
    nodeSettings: lockedNodeSettings(path.join(authority, 'nodes/localhost')),
    clientProperties: ['ssl.truststore.type=PEM', `ssl.truststore.location=${caFile}`],
  };
}
