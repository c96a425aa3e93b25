import type { Logger } from '@moldau/base';
import { createClient, type NodeClientOptions } from '@moldau/client';
import { pinoLogger, sharedExposition } from '@moldau/host';
import {
  Callers,
  type HttpEnv,
  hasOwnLogin,
  jsonResponse,
  type ListenOptions,
  type PasswordMechanism,
  serveHttp,
} from '@moldau/http';
import { Hono } from 'hono';
import { replacedPaths } from './app/replaced-paths.ts';
import { HEALTH, METRICS } from './app/service-definitions.ts';
import { type GatewayAppOptions, gatewayApp } from './gateway-app.ts';

export interface GatewayOptions
  extends ListenOptions,
    Pick<GatewayAppOptions, 'registry' | 'masks' | 'consumerIdleMs' | 'v3Encoding' | 'version'> {
  /** How to reach the cluster. Each caller brings its own login. One that is given here serves only idempotency keys. */
  readonly client: NodeClientOptions;
  /**
   * The SASL mechanism of the callers' passwords over the Kafka protocol. Default: that of `client`; without one the
   * cluster must be open.
   */
  readonly mechanism?: PasswordMechanism | undefined;
  /** A login that has become invalid is served at most this long. Default 60,000. */
  readonly loginMsMax?: number | undefined;
  /** Default: warnings and errors on standard error. */
  readonly logger?: Logger | undefined;
}

export interface Gateway {
  readonly url: string;
  /** Ends waits and streams, finishes other requests, and lets the consumers leave their groups. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

const LISTEN_DEFAULT = '127.0.0.1:8082';

/** Serves the HTTP API of a cluster. @throws MoldauError, ListenError, RegistryError */
export async function startGateway(options: GatewayOptions): Promise<Gateway> {
  const { listen = LISTEN_DEFAULT, logger = pinoLogger({ level: 'warn' }) } = options;
  const callers = new Callers({ ...options, logger });
  try {
    const hasLogins = await callers.needsLogin();
    // It connects when it is first used.
    const ownClient = hasLogins && !hasOwnLogin(options.client) ? undefined : createClient(options.client);
    const routes = gatewayApp({
      ...options,
      keyHome: ownClient,
      alsoServed: [HEALTH, METRICS],
      callerOf: (c) => callers.of(c),
    });
    const metrics = sharedExposition(() => [server, callers, routes]);
    const app = new Hono<HttpEnv>()
      .get(HEALTH.path, () => jsonResponse({ status: 'healthy' }))
      .get(METRICS.path, async (c) => {
        await callers.of(c);
        return new Response(await metrics(), {
          headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' },
        });
      })
      .route('/', routes.app)
      .route('/', replacedPaths());
    const server = await serveHttp({ ...options, listen, app, logger, hasLogins, realm: 'moldau gateway' });
    const close = async (): Promise<void> => {
      await server.close();
      await routes.close();
      await Promise.all([callers.close(), ownClient?.close()]);
    };
    return { url: server.url, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await callers.close();
    throw error;
  }
}
