import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type ClientSecurity, createClient, type NewAcl } from '@moldau/client';

/** The files of `moldau security init`. */
export interface Authority {
  readonly nodeSettings: ReadonlyMap<string, string>;
  readonly caFile: string;
  /** Key and certificate of the super user. */
  readonly adminKeyFile: string;
  readonly adminPropertiesFile: string;
}

/** One login, for Moldau's client and as a properties file of Kafka's clients. */
interface Login {
  readonly security: ClientSecurity;
  readonly file: string;
}

export interface Logins {
  readonly admin: Login;
  /** The user of the workloads. */
  readonly user: Login;
}

const USER = 'load';

/** Creates a user with a password, who may use only the topics, groups and transactional ids with the prefix. */
export async function createLogins(
  { caFile, adminKeyFile, adminPropertiesFile }: Authority,
  bootstrap: readonly string[],
  prefix: string,
): Promise<Logins> {
  const ca = readFileSync(caFile, 'utf8');
  const key = readFileSync(adminKeyFile, 'utf8');
  const admin = { security: { tls: { ca, cert: key, key } }, file: adminPropertiesFile };
  const password = randomUUID();
  await using client = createClient({ bootstrap, ...admin.security, clientId: 'chaos-admin' });
  await client.admin().setPassword({ name: USER, password });
  await client.admin().createAcls(aclsOf(prefix));
  const file = path.join(path.dirname(caFile), `${USER}.properties`);
  const lines = [
    'security.protocol=SASL_SSL',
    'ssl.truststore.type=PEM',
    `ssl.truststore.certificates=${ca.replaceAll('\n', '\\n')}`,
    'sasl.mechanism=SCRAM-SHA-256',
    `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${USER}" password="${password}";`,
  ];
  writeFileSync(file, lines.join('\n'), { mode: 0o600 });
  const sasl = { mechanism: 'scram-sha-256', username: USER, password } as const;
  return { admin, user: { security: { tls: { ca }, sasl }, file } };
}

function aclsOf(prefix: string): NewAcl[] {
  const principal = `User:${USER}`;
  const own = { principal, operation: 'all', patternType: 'prefixed', resourceName: prefix } as const;
  const cluster = { principal, resourceType: 'cluster', resourceName: 'kafka-cluster' } as const;
  return [
    { ...own, resourceType: 'topic' },
    { ...own, resourceType: 'topic', resourceName: `dlq.${prefix}` },
    { ...own, resourceType: 'group' },
    { ...own, resourceType: 'transactional-id' },
    // A mirror checks that its list of groups is whole.
    { principal, operation: 'describe', resourceType: 'topic', resourceName: '__consumer_offsets' },
    // A mirror compares the clusters.
    { ...cluster, operation: 'describe' },
    { ...cluster, operation: 'describe-configs' },
  ];
}
