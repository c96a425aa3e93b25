import type { Logger } from '@moldau/base';
import { createClient, MoldauError, type NodeClientOptions } from '@moldau/client';
import { pinoLogger, sharedExposition } from '@moldau/host';
import { Callers, checkListen, type ListenOptions, type PasswordMechanism, serveHttp } from '@moldau/http';
import { Checker } from './checker/checker.ts';
import type { ConfigRules } from './core/registry-state.ts';
import { registryApp, rejectionResponse } from './rest/registry-app.ts';
import { Rights } from './rest/rights.ts';
import { reportStored } from './start-report.ts';
import { type EncoderOptions, readCipher } from './store/metadata-cipher.ts';
import { checkName, topicSpec } from './store/schemas-topic.ts';
import { TopicReader } from './store/topic-reader.ts';
import { TopicWriter } from './store/topic-writer.ts';
import { Submissions } from './submissions.ts';

export interface RegistryOptions extends ListenOptions, ConfigRules {
  /** The cluster, and the login with which the registry reads and writes its topic. */
  readonly client: NodeClientOptions;
  /** Default `_schemas`. Instances with the same topic are one registry. */
  readonly topic?: string | undefined;
  /** Replication factor of the topic, when the first write creates it. Default: that of the cluster. */
  readonly replicationFactor?: number | undefined;
  /** Opens the keys with which Confluent's registry encrypted sensitive metadata. Default: none is encrypted or decrypted. */
  readonly encoder?: EncoderOptions | undefined;
  /** The SASL mechanism of the callers' passwords. Default: that of `client`, or SCRAM-SHA-256. */
  readonly mechanism?: PasswordMechanism | undefined;
  /** Time for parsing one schema, or for comparing two. Default 10,000. */
  readonly checkMsMax?: number | undefined;
  /** Default: warnings and errors on standard error. */
  readonly logger?: Logger | undefined;
  /** What `/v1/metadata/version` shows. */
  readonly version?: string | undefined;
}

export interface Registry extends AsyncDisposable {
  readonly url: string;
  /** Resolves when the registry has closed, with the reason if it did so itself because it cannot follow its topic. */
  readonly closed: Promise<{ readonly failure: unknown } | undefined>;
  close(): Promise<void>;
}

const LISTEN = '127.0.0.1:8081';
const NO_TRANSACTIONS =
  'the cluster has no transactions, without which two instances could give one id to two schemas: keep the schemas in a cluster or a tier that has them';

/** Reads the topic, if it exists, and then serves the API. @throws MoldauError, ListenError */
export async function startRegistry(options: RegistryOptions): Promise<Registry> {
  const { topic = '_schemas', listen = LISTEN, mechanism, version = '' } = options;
  const logger = options.logger ?? pinoLogger({ level: 'warn' });
  const settings = { clientId: 'moldau-registry', logger, ...options.client };
  const client = createClient(settings);
  const callers = new Callers({ client: settings, logger, mechanism });
  const checker = new Checker(options.checkMsMax);
  const release = () => Promise.all([callers.close(), checker.close(), client.close({ drain: false })]);
  try {
    const { clusterId, lacksTransactions } = await client.admin().describeCluster();
    if (lacksTransactions) throw new MoldauError('UNSUPPORTED_VERSION', NO_TRANSACTIONS);
    const hasLogins = await callers.needsLogin();
    checkListen({ ...options, listen, hasLogins });
    const spec = topicSpec(topic, options.replicationFactor);
    const cipher = options.encoder && (await readCipher(client, options.encoder));
    const reader = new TopicReader(client, topic, logger, options, cipher);
    const writer = new TopicWriter(client, reader, spec);
    await reader.catchUp();
    if (!reader.hasTopic) await checkName(client.admin(), topic, logger);
    const { state } = reader;
    const submissions = new Submissions(state, checker);
    const app = registryApp({
      reader,
      writer,
      submissions,
      callers,
      rights: new Rights(spec, logger),
      logger,
      metrics: sharedExposition(() => [reader, writer, checker, callers, server]),
      clusterId,
      version,
    });
    const realm = 'moldau registry';
    const server = await serveHttp({ ...options, listen, hasLogins, logger, app, realm, rejection: rejectionResponse });
    logger.info('registry.started', {
      url: server.url,
      topic,
      ...state.counts,
      configInheritance: state.configInheritance,
    });
    const closing = new AbortController();
    const reported = reportStored(state, submissions, logger, closing.signal).catch((err: unknown) => {
      if (!closing.signal.aborted) logger.error('registry.check_failed', { err });
    });

    const stop = Promise.withResolvers<undefined>();
    const failed = reader.failed.then((failure) => ({ failure }));
    const closed = Promise.race([stop.promise, failed]).then(async (outcome) => {
      if (outcome !== undefined) logger.error('registry.failed', { err: outcome.failure });
      closing.abort();
      await Promise.all([server.close(), reported]);
      await release();
      return outcome;
    });
    const close = async (): Promise<void> => {
      stop.resolve(undefined);
      await closed;
    };
    return { url: server.url, closed, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await release();
    throw error;
  }
}
