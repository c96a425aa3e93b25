import { type Client, createClient, MoldauError, type NodeClientOptions } from '@moldau/client';
import { type ConfigField, type ConfigOf, type ConfigProblems, field, RetriableError } from '@moldau/connect';
import { checkTls, TLS_FIELDS, tlsOptions } from '../services/tls.ts';

const MECHANISMS = { PLAIN: 'plain', 'SCRAM-SHA-256': 'scram-sha-256', 'SCRAM-SHA-512': 'scram-sha-512' } as const;

type ClusterFields = typeof TLS_FIELDS & {
  readonly 'source.bootstrap.servers': ConfigField<readonly string[]>;
  readonly 'security.protocol': ConfigField<'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL'>;
  readonly 'sasl.mechanism': ConfigField<keyof typeof MECHANISMS>;
  readonly 'sasl.username': ConfigField<string>;
  readonly 'sasl.password': ConfigField<string>;
};

/** The settings of the connection to the other cluster. */
export const CLUSTER_FIELDS: ClusterFields = {
  'source.bootstrap.servers': field.list({
    doc: '`host:port` of some Kafka listeners of the other cluster.',
    check: (addresses) =>
      addresses.length > 0 && addresses.every((each) => /^(kafka:\/\/)?(\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i.test(each))
        ? undefined
        : 'Each address must be host:port.',
  }),
  'security.protocol': field.choice(['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'], {
    default: 'PLAINTEXT',
    doc: 'The protocol of those listeners.',
  }),
  'sasl.mechanism': field.choice(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'], {
    default: 'SCRAM-SHA-512',
    doc: 'The mechanism of the login.',
  }),
  'sasl.username': field.string({ default: '', doc: 'The user in the other cluster.' }),
  'sasl.password': field.password({ default: '', doc: 'The password of that user.' }),
  ...TLS_FIELDS,
};

/** Checks that login and certificates fit the protocol. */
export function checkCluster(config: ConfigOf<ClusterFields>): ConfigProblems {
  const protocol = config['security.protocol'];
  for (const name of ['sasl.username', 'sasl.password'] as const) {
    if (protocol.startsWith('SASL') !== (config[name] !== ''))
      return { [name]: 'A login and a security.protocol with SASL need each other.' };
  }
  return checkTls(config, protocol.endsWith('SSL'));
}

/** Returns a client that speaks the Kafka protocol with the other cluster. */
export function clusterClient(config: ConfigOf<ClusterFields>, options: Partial<NodeClientOptions>): Client {
  const { 'security.protocol': protocol, 'sasl.username': username, 'sasl.password': password } = config;
  return createClient({
    ...options,
    bootstrap: config['source.bootstrap.servers'].map((address) => address.replace(/^(kafka:\/\/)?/i, 'kafka://')),
    tls: protocol.endsWith('SSL') && tlsOptions(config),
    sasl: username === '' ? undefined : { mechanism: MECHANISMS[config['sasl.mechanism']], username, password },
  });
}

/** Returns the error of the task for one of the client. Its message says which of the two clusters has failed. */
export function clusterError(error: unknown): unknown {
  if (!(error instanceof MoldauError)) return error;
  const message = `Reading the source cluster failed (${error.code}): ${error.message}`;
  // The next attempt lists the topics again, and goes on without one that was deleted.
  const isTransient =
    error.retriable || error.code === 'UNKNOWN_TOPIC_OR_PARTITION' || error.code === 'UNKNOWN_TOPIC_ID';
  return isTransient ? new RetriableError(message) : new Error(message);
}
