import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { kafkaJars, LoneKafka } from '@moldau/bench';
import { initAuthority } from '@moldau/cli/authority';
import { type Client, createClient, type NodeClientOptions } from '@moldau/client';
import { freePort, KAFKA_VERSION } from '@moldau/harness';
import { pinoLogger } from '@moldau/host';
import { installJars } from '../../interop/install.ts';
import { required, STEP_TIMEOUT_MS } from '../../support/installed.ts';
import { START_TIMEOUT_MS } from '../../support/until.ts';
import { startApiFilter } from './api-filter.ts';
import type { Restrictions } from './restrictions.ts';

const PLAIN_MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule';

interface ManagedKafkaOptions {
  /** Whether clients need TLS. Default false. */
  readonly tls?: boolean;
  /** The user of SASL/PLAIN. */
  readonly login?: { readonly username: string; readonly password: string };
  /** Time after which a connection must log in again. Default 5,000. */
  readonly sessionMs?: number;
  /** Settings of the broker, which override all others. Those of the clients' listener begin with `listener.name.client.`. */
  readonly settings?: Readonly<Record<string, string | number>>;
  /** A folder with `.java` files, whose classes the settings may name. */
  readonly javaFolder?: string;
}

/** One node of Apache Kafka on loopback with the restrictions of a managed service. */
export interface ManagedKafka extends AsyncDisposable {
  /** `host:port` for clients. */
  readonly address: string;
  /** The address, the login and the authority. */
  readonly clientOptions: NodeClientOptions;
  /** A properties file with the same, for `--command-config`. */
  readonly configFile: string;
  /** The certificate of the authority. The file exists only with TLS. */
  readonly caFile: string;
  /** A client of the provider. It has no login or quota, and all APIs. The policy for topics applies to it too. */
  readonly provider: Client;
  /** A temporary folder, with Kafka's `node.log`. */
  readonly directory: string;
  /** The requests that clients have sent although the service does not offer them. */
  readonly unserved: readonly string[];
  /** Makes Kafka refuse the next `count` correct logins by SASL/PLAIN, first or repeated. 0 ends the refusals. The default text is MSK's for a burst. */
  refuseLogins(count: number, text?: string): void;
  /** Returns how many of those refusals have not happened yet. */
  refusalsLeft(): number;
}

/** Resolves when Kafka answers. @throws if Java or Kafka cannot be installed */
export async function startManagedKafka(
  restrictions: Restrictions,
  options: ManagedKafkaOptions = {},
): Promise<ManagedKafka> {
  const { tls = false, login = { username: 'app', password: 'secret-of-app' }, sessionMs = 5_000 } = options;
  await using stack = new AsyncDisposableStack();
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-managed-'));
  stack.defer(() => rmSync(directory, { recursive: true, maxRetries: 20 }));
  const refusals = path.join(directory, 'refusals');
  mkdirSync(refusals);
  const port = await freePort(2);
  const brokerPort = port + 1;
  const address = `127.0.0.1:${port}`;

  const node = await LoneKafka.start(directory, AbortSignal.timeout(STEP_TIMEOUT_MS), 'test', {
    classFolders: await Promise.all(
      [path.join(import.meta.dirname, 'plugins'), options.javaFolder ?? []].flat().map(compile),
    ),
    settings: (listeners) => ({
      listeners: `${listeners},CLIENT://127.0.0.1:${brokerPort}`,
      'advertised.listeners': `${listeners},CLIENT://${address}`,
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,CLIENT:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms': 'PLAIN',
      'listener.name.client.plain.sasl.server.callback.handler.class': 'RefusingLogin',
      'listener.name.client.plain.sasl.jaas.config': `${PLAIN_MODULE} required refusals="${withSlashes(refusals)}" "user_${login.username}"="${login.password}";`,
      'connections.max.reauth.ms': sessionMs,
      ...restrictedSettings(restrictions),
      ...options.settings,
    }),
  });
  stack.defer(() => node.close());
  const provider = createClient({ bootstrap: [`kafka://${node.address}`], logger: pinoLogger({ level: 'silent' }) });
  stack.defer(() => provider.close({ drain: false }));
  await provider.admin().listTopics({ timeoutMs: START_TIMEOUT_MS });
  const { quotas = {} } = restrictions;
  if (Object.keys(quotas).length > 0)
    await provider.admin().alterQuotas([{ entity: { user: login.username }, values: quotas }]);

  const authority = path.join(directory, 'security');
  const caFile = path.join(authority, 'ca.pem');
  if (tls) await initAuthority({ directory: authority });
  const pem = tls ? readFileSync(path.join(authority, 'nodes/localhost/keystore.pem')) : undefined;
  const unserved: string[] = [];
  let refusalText = '';
  stack.use(
    await startApiFilter({
      restrictions,
      port,
      brokerPort,
      pem,
      refusalText: () => refusalText,
      onUnserved: (each) => unserved.push(each),
    }),
  );

  const configFile = path.join(directory, 'client.properties');
  const lines = [
    `bootstrap.servers=${address}`,
    `security.protocol=${tls ? 'SASL_SSL' : 'SASL_PLAINTEXT'}`,
    'sasl.mechanism=PLAIN',
    `sasl.jaas.config=${PLAIN_MODULE} required username="${login.username}" password="${login.password}";`,
    ...(tls ? ['ssl.truststore.type=PEM', `ssl.truststore.location=${withSlashes(caFile)}`] : []),
  ];
  writeFileSync(configFile, lines.join('\n'));
  const clientOptions: NodeClientOptions = {
    bootstrap: [`kafka://${address}`],
    sasl: { mechanism: 'plain', ...login },
    ...(tls && { tls: { ca: readFileSync(caFile, 'utf8') } }),
  };
  const running = stack.move();
  return {
    address,
    clientOptions,
    configFile,
    caFile,
    provider,
    directory,
    unserved,
    refuseLogins(count, text = 'Too many connects') {
      refusalText = text;
      for (const name of readdirSync(refusals)) rmSync(path.join(refusals, name), { force: true });
      for (let index = 0; index < count; index++) writeFileSync(path.join(refusals, randomUUID()), '');
    },
    refusalsLeft: () => readdirSync(refusals).length,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

function restrictedSettings({ topicConfigs = {}, topicNames = '.*', settings }: Restrictions) {
  return {
    'auto.create.topics.enable': 'false',
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'allow.everyone.if.no.acl.found': 'true',
    'super.users': 'User:ANONYMOUS',
    'create.topic.policy.class.name': 'TopicRules',
    'alter.config.policy.class.name': 'TopicRules',
    'rules.names': topicNames,
    ...Object.fromEntries(Object.entries(topicConfigs).map(([name, rule]) => [`rules.config.${name}`, String(rule)])),
    ...settings,
  };
}

/** Returns the folder with the classes. */
async function compile(javaFolder: string): Promise<string> {
  return path.join(required(await installJars(kafkaJars(KAFKA_VERSION), javaFolder)), 'classes');
}

/** A backslash begins an escape in a properties file. */
function withSlashes(file: string): string {
  return file.replaceAll(path.sep, '/');
}
