import { AsyncLocalStorage } from 'node:async_hooks';
import { tracingChannel } from 'node:diagnostics_channel';
import {
  isError,
  type KnownOptions,
  type Logger,
  type Ports,
  type Timer,
  type TlsClientOptions,
  warnOfUnknownOptions,
} from '@moldau/base';
import {
  NodeByteStreams,
  NodeProcessNotes,
  NodeRandom,
  NodeTimers,
  nativeChecksum,
  nativeChecksumMissing,
  nodeCompression,
  nodeCrypto,
  pinoLogger,
  systemClock,
  tlsErrorText,
} from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import {
  ERROR_CODES,
  keySchemaId,
  RegistryClient,
  type RegistryClientOptions,
  RegistryError,
} from '@moldau/registry-client';
import { CLIENT_OPTIONS, Client, type ClientOptions, type WithAddressTexts } from './client.ts';
import { checkObject } from './core/base/checks.ts';
import { CLIENT_ID_DEFAULT } from './core/base/client-id.ts';
import { type ClientErrorCode, MoldauError } from './core/base/errors.ts';
import { parseBootstrap } from './core/cluster/bootstrap.ts';
import { type ClientSecurity, checkSecurity } from './core/cluster/security/security-options.ts';
import { checkOpenTelemetry, withOpenTelemetry } from './core/ports/open-telemetry.ts';
import type { OpenTelemetryApi } from './core/ports/open-telemetry-api.ts';
import type { JobTime, SchemaRegistry } from './core/ports/ports.ts';
import type { Tracing } from './core/ports/tracing.ts';

export interface NodeClientOptions extends ClientOptions, ClientSecurity {
  /** Default: warnings and errors on standard error, as text in a terminal and as JSON lines elsewhere. */
  readonly logger?: Logger;
  /** The module `@opentelemetry/api`. With it the client makes spans, and passes their context on in record headers. */
  readonly openTelemetry?: OpenTelemetryApi;
  /** With it, typed topics register their schemas, and write the id of the schema before each key and value. */
  readonly registry?: RegistryOptions | undefined;
  /** For tests: the clock of queues and of the timeouts of jobs. `cluster.client()` of `@moldau/testing` sets it. */
  readonly jobTime?: JobTime | undefined;
}

/** Where the schema registry is, and how typed topics use it. */
export interface RegistryOptions extends RegistryClientOptions {
  /** Default true. With false, a schema must have been registered before, for example by a deployment. */
  readonly register?: boolean | undefined;
}

const LOCAL_BROKERS = '127.0.0.1:19100,127.0.0.1:19101,127.0.0.1:19102';

const NODE_CLIENT_OPTIONS: KnownOptions<keyof NodeClientOptions> = {
  ...CLIENT_OPTIONS,
  names: { ...CLIENT_OPTIONS.names, tls: true, logger: true, openTelemetry: true, registry: true, jobTime: true },
  renamed: {
    ...CLIENT_OPTIONS.renamed,
    ssl: 'tls',
    logLevel: 'logger',
    logCreator: 'logger',
    schemaRegistry: 'registry',
  },
};

/** One for all clients. */
const HANDLER_CONTEXT = new AsyncLocalStorage<object>();

const REGISTRY_OPTIONS: KnownOptions<keyof RegistryOptions> = {
  names: { url: true, login: true, tls: true, timeoutMs: true, register: true },
  renamed: { host: 'url', baseUrls: 'url', auth: 'login', ssl: 'tls', autoRegisterSchemas: 'register' },
};

const REGISTRY_TLS_OPTIONS: KnownOptions<keyof NonNullable<RegistryOptions['tls']>> = {
  names: { ca: true, cert: true, key: true, pfx: true, passphrase: true, servername: true, minVersion: true },
  advice: { rejectUnauthorized: 'the certificate is always verified, so pass its authority as ca' },
};

/**
 * Creates a client with Node's clock, network and compression. No other file of this package depends on Node.
 * Without `bootstrap` it uses the variable `MOLDAU_BOOTSTRAP_SERVER`, or else the local cluster on its default ports.
 *
 * @throws MoldauError INVALID_ARGUMENT, ABORTED
 */
export function createClient(given: Partial<WithAddressTexts<NodeClientOptions>> = {}): Client {
  checkObject('options', given);
  const options = { bootstrap: defaultBootstrap(given), ...given };
  const { tls: wanted, logger: own, openTelemetry: _, registry, jobTime, ...others } = options;
  const logger = own ?? pinoLogger({ level: 'warn' });
  warnOfUnknownOptions(logger, 'client', options, NODE_CLIENT_OPTIONS);
  checkSecurity(options);
  const tls = wanted === true ? {} : wanted || undefined;
  if (tls === undefined && options.sasl !== undefined && parseBootstrap(options.bootstrap).protocol === 'grpc') {
    const why = 'it sends the password or token itself, also with SCRAM. Add TLS, or use a kafka:// address';
    throw new MoldauError('INVALID_ARGUMENT', `a login over gRPC needs TLS: ${why}`);
  }
  const ports = {
    clock: systemClock,
    timers: new NodeTimers(systemClock),
    backgroundTimers: { after: inBackground },
    random: new NodeRandom(),
    ...networkPorts(tls, logger),
    checksum: checksumFor(logger),
    compression: nodeCompression,
    crypto: nodeCrypto,
    processNotes: new NodeProcessNotes(logger),
    logger,
    jobTime,
    handlerContext: HANDLER_CONTEXT,
    abortController: () => new AbortController(),
    tracing: tracing(options),
    registry: registry === undefined ? undefined : schemaRegistry(registry, logger),
  };
  return new Client(ports, others);
}

/** A program that names its brokers as another client would must not reach the local cluster instead. */
function defaultBootstrap(given: object): string {
  if (Object.keys(given).some((name) => !Object.hasOwn(NODE_CLIENT_OPTIONS.names, name))) return '';
  return process.env['MOLDAU_BOOTSTRAP_SERVER'] || LOCAL_BROKERS;
}

function inBackground(delayMs: number, run: () => void): Timer {
  const timer = setTimeout(run, delayMs).unref();
  return { cancel: () => clearTimeout(timer) };
}

function tracing({
  openTelemetry,
  clientId = CLIENT_ID_DEFAULT,
}: Pick<NodeClientOptions, 'openTelemetry' | 'clientId'>): Tracing {
  const channels: Tracing = {
    send: tracingChannel('moldau:send'),
    receive: tracingChannel('moldau:receive'),
    process: tracingChannel('moldau:process'),
    commit: tracingChannel('moldau:commit'),
  };
  if (openTelemetry === undefined) return channels;
  checkOpenTelemetry(openTelemetry);
  return withOpenTelemetry(channels, openTelemetry, clientId);
}

function networkPorts(tls: TlsClientOptions | undefined, logger: Logger): Pick<Ports, 'rpc' | 'byteStreams'> {
  try {
    return { rpc: new GrpcRpc(systemClock, logger, { tls }), byteStreams: new NodeByteStreams({ tls }) };
  } catch (cause) {
    if (!isError(cause)) throw cause;
    const message = `the key or certificate of tls cannot be used (${tlsErrorText(cause)}): check them and tls.passphrase`;
    throw new MoldauError('INVALID_ARGUMENT', message, { cause });
  }
}

function schemaRegistry(options: RegistryOptions, logger: Logger): SchemaRegistry {
  checkObject('registry', options);
  warnOfUnknownOptions(logger, 'registry', options, REGISTRY_OPTIONS);
  warnOfUnknownOptions(logger, 'registry.tls', options.tls, REGISTRY_TLS_OPTIONS);
  const { register = true } = options;
  let registry: RegistryClient;
  try {
    registry = new RegistryClient(options);
  } catch (error) {
    throw registryFailure(error);
  }
  return {
    async schemaId({ subject, jsonSchema, isKey }, signal) {
      const controller = new AbortController();
      const abort = (): void => controller.abort();
      signal.addEventListener('abort', abort, { once: true });
      const schema = { schemaType: 'JSON', schema: jsonSchema } as const;
      const call = { signal: controller.signal };
      try {
        if (isKey) return await keySchemaId(registry, { subject, schema }, { ...call, register });
        return register
          ? await registry.register(subject, schema, call)
          : (await registry.lookup(subject, schema, call)).id;
      } catch (error) {
        throw registryFailure(error);
      } finally {
        signal.removeEventListener('abort', abort);
      }
    },
  };
}

function registryFailure(cause: unknown): unknown {
  if (!(cause instanceof RegistryError)) return cause;
  const isMissing = cause.errorCode === ERROR_CODES.subjectNotFound || cause.errorCode === ERROR_CODES.schemaNotFound;
  const advice = isMissing ? ' (register the schema first, or leave out registry.register)' : '';
  return new MoldauError(registryCode(cause), `${cause.message}${advice}`, { cause });
}

function registryCode({ failure, status, retriable }: RegistryError): ClientErrorCode {
  if (failure === 'aborted') return 'CLOSED';
  if (failure === 'timed-out') return 'TIMED_OUT';
  if (retriable) return 'UNREACHABLE';
  if (status === 409) return 'INCOMPATIBLE_SCHEMA';
  return status === 401 || status === 403 ? 'AUTHENTICATION_FAILED' : 'INVALID_ARGUMENT';
}

function checksumFor(logger: Logger): typeof nativeChecksum {
  const reason = nativeChecksumMissing();
  if (reason !== undefined) logger.info('client.checksum_in_javascript', { reason });
  return nativeChecksum;
}
