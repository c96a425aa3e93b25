import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { findFreePorts, HOST, type LocalClusterOptions } from '@moldau/local-cluster';
import type { KafkaClientOptions } from '../clients/kafka-client.ts';
import { createCertificates } from './certificates.ts';
import { BROKERS, CONTROLLERS } from './contestant.ts';

export const SECURITIES = ['TLS', 'TLS + SCRAM'] as const;
export type Security = (typeof SECURITIES)[number];

/** The differences from a cluster without security. */
export interface SecuritySetup {
  readonly cluster: Pick<LocalClusterOptions, 'port' | 'settings' | 'settingsOf'>;
  readonly listener: NonNullable<KafkaClientOptions['listener']>;
  /** File with the certificate of the authority. */
  readonly caFile: string;
  /** Call this when the cluster is ready. */
  createUser(kafkaBootstrap: readonly string[]): Promise<void>;
}

/**
 * Nodes use mutual TLS among themselves, and the load gets its own listener. The listener KAFKA stays without TLS: it only
 * creates the topics and the user.
 */
export async function setUpSecurity(security: Security, directory: string): Promise<SecuritySetup> {
  const { caFile, nodeSettings, clientProperties } = await createCertificates(directory);
  // One range for all ports, so that they differ.
  const ports = await findFreePorts(4 * BROKERS + 2 * CONTROLLERS);
  const bootstrap = ports.splice(0, BROKERS).map((port) => `${HOST}:${port}`);
  const protocol = security === 'TLS' ? 'SSL' : 'SASL_SSL';
  const user = { name: 'bench', password: randomUUID() };
  const configFile = path.resolve(directory, 'load.properties');
  const lines = [
    `security.protocol=${protocol}`,
    ...clientProperties,
    'sasl.mechanism=SCRAM-SHA-256',
    `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${user.name}" password="${user.password}";`,
  ];
  writeFileSync(configFile, lines.join('\n'));
  return {
    cluster: {
      port: ports[0],
      settings: new Map([
        ...nodeSettings,
        ['listener.security.protocol.map', `CONTROLLER:SSL,GRPC:SSL,KAFKA:PLAINTEXT,LOAD:${protocol}`],
        ['listener.name.load.ssl.client.auth', 'none'],
        ['allow.everyone.if.no.acl.found', 'true'],
      ]),
      settingsOf: ({ role, id, grpcPort, kafkaPort }) => {
        const listeners = `GRPC://${HOST}:${grpcPort},KAFKA://${HOST}:${kafkaPort},LOAD://${bootstrap[id - 1]}`;
        return new Map(role === 'broker' ? [['listeners', listeners]] : []);
      },
    },
    listener: { bootstrap, configFile },
    caFile,
    createUser: async (kafkaBootstrap) => {
      await using client = createClient({ bootstrap: kafkaBootstrap.map((address) => `kafka://${address}`) });
      await client.admin().setPassword(user);
    },
  };
}
