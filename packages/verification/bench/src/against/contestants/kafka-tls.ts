import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { KafkaClientOptions } from '../clients/kafka-client.ts';
import { createCertificates } from './certificates.ts';
import { BROKERS } from './contestant.ts';

/** Each broker has two more listeners. */
export const TLS_PORTS: number = 2 * BROKERS;

/** The settings that put TLS between the nodes. */
export const TLS_SETTINGS = {
  'listener.security.protocol.map': 'CONTROLLER:SSL,REPLICATION:SSL,LOAD:SSL,PLAINTEXT:PLAINTEXT',
  'inter.broker.listener.name': 'REPLICATION',
} as const;

/** The differences from a Kafka without TLS. */
export interface KafkaTls {
  /** Properties of every node. */
  readonly properties: readonly string[];
  listenersOf(brokerId: number): string[];
  readonly listener: NonNullable<KafkaClientOptions['listener']>;
}

/**
 * Sets Kafka up like Moldau with TLS: nodes use mutual TLS among themselves, the load gets its own listener, and an
 * authorizer allows everything. The listener PLAINTEXT only creates the topics.
 */
export async function setUpKafkaTls(directory: string, ports: readonly number[]): Promise<KafkaTls> {
  const { nodeSettings, clientProperties } = await createCertificates(directory);
  const addresses = ports.map((port) => `127.0.0.1:${port}`);
  const configFile = path.resolve(directory, 'load.properties');
  writeFileSync(configFile, ['security.protocol=SSL', ...clientProperties].join('\n'));
  const shared = [...nodeSettings].filter(([name]) => /^(ssl|authorizer)\./.test(name));
  return {
    properties: [
      ...[...shared, ...Object.entries(TLS_SETTINGS)].map(([name, value]) => `${name}=${value}`),
      'listener.name.load.ssl.client.auth=none',
      'allow.everyone.if.no.acl.found=true',
      // Until a controller has read the ACLs, it serves only super users.
      `super.users=${nodeSettings.get('node.principals')}`,
    ],
    listenersOf: (id) => [`LOAD://${addresses[id - 1]}`, `REPLICATION://${addresses[BROKERS + id - 1]}`],
    listener: { bootstrap: addresses.slice(0, BROKERS), configFile },
  };
}
