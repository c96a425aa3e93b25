import { gauge, type Logger } from '@moldau/base';
import { MoldauError, type NodeClientOptions } from '@moldau/client';
import { gatewayApp, type MaskRule } from '@moldau/gateway';
import { pinoLogger, sharedExposition } from '@moldau/host';
import {
  Callers,
  type HttpEnv,
  jsonResponse,
  type ListenOptions,
  type PasswordMechanism,
  serveHttp,
} from '@moldau/http';
import type { RegistryClientOptions } from '@moldau/registry-client';
import { Hono } from 'hono';
import { Audit } from './access/audit.ts';
import { auditedCall, auditRoutes } from './access/audit-routes.ts';
import { sessionListRoutes } from './access/session-list-routes.ts';
import { type ConsoleFacts, sessionRoutes } from './access/session-routes.ts';
import { type SessionLimits, Sessions } from './access/sessions.ts';
import { checkSsoOptions, type SsoOptions } from './access/sso/sso-options.ts';
import { SsoSessions } from './access/sso/sso-sessions.ts';
import { Viewers } from './access/viewers.ts';
import { flowRoutes } from './flow/flow-routes.ts';
import { BROWSER_HEADERS, builtPages, pageRoutes } from './pages.ts';
import { connectRoutes } from './services/connect-routes.ts';
import { mirrorRoutes } from './services/mirror-routes.ts';
import { registryRoutes } from './services/registry-routes.ts';
import { type ServiceOptions, urlsOf } from './services/service.ts';
import { streamsRoutes } from './services/streams-routes.ts';

/** The options of a console. It allows no CORS: pages of other origins use the gateway. */
export interface ConsoleOptions extends Omit<ListenOptions, 'corsOrigins'> {
  /**
   * How to reach the cluster. Each viewer uses their own login. A login that is given here is used only to store the
   * sessions of `sso`.
   */
  readonly client: NodeClientOptions;
  /** The SASL mechanism of the viewers' passwords. Default: that of `client`, or SCRAM-SHA-256. */
  readonly mechanism?: PasswordMechanism | undefined;
  /** The longest time for which a login is still accepted after it has become invalid. Default 60,000. */
  readonly loginMsMax?: number | undefined;
  readonly sessions?: SessionLimits | undefined;
  /** The options of single sign-on. Default: none. */
  readonly sso?: SsoOptions | undefined;
  /** The schema registry. Unless these options have a login, the registry gets the viewer's. Default: none. */
  readonly registry?: ServiceOptions | undefined;
  /** The groups of Connect workers, by name. The map is read at each request, so the caller may change it later. */
  readonly connect?: ReadonlyMap<string, ServiceOptions> | undefined;
  /** Rejects all changes. Default false. */
  readonly readOnly?: boolean | undefined;
  readonly masks?: readonly MaskRule[] | undefined;
  /** A name for the cluster, which each page shows. Default: none. */
  readonly title?: string | undefined;
  /** The version of Moldau. */
  readonly version?: string | undefined;
  /** The folder with the built pages. Default: that of this package. */
  readonly pages?: string | undefined;
  /** The console's own log. Default: warnings and errors on standard error. */
  readonly logger?: Logger | undefined;
  /** Gets each audit entry as an event of level info. Default: standard error. */
  readonly auditLogger?: Logger | undefined;
}

export interface WebConsole {
  readonly url: string;
  /** Ends all streams and the sessions in memory, and finishes other requests. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

const LISTEN_DEFAULT = '127.0.0.1:8080';

/** Serves the web console of a cluster. @throws MoldauError, ListenError, MaskRuleError */
export async function startConsole(options: ConsoleOptions): Promise<WebConsole> {
  const { listen = LISTEN_DEFAULT, logger = pinoLogger({ level: 'warn' }), registry, connect = new Map() } = options;
  if (registry !== undefined) urlsOf('the schema registry', registry);
  for (const [name, service] of connect) urlsOf(`the Connect worker ${name}`, service);
  if (options.sso !== undefined) checkSsoOptions(options.sso);
  const facts = (): ConsoleFacts => factsOf(options);
  const audit = new Audit(options.auditLogger ?? pinoLogger(), { isReadOnly: facts().is_read_only });
  const gateway = gatewayApp({
    callerOf: (c) => viewers.callerOf(c),
    around: (call, run) => auditedCall(audit, call, run),
    registry: registry && registryClientOptions(registry),
    masks: options.masks,
    // A console may have no login of its own, and so no topic for the keys.
    keyHome: 'memory',
    version: options.version,
  });
  const callers = new Callers({ ...options, logger }, options.sso?.userClaim);
  const { client, sessions: limits = {} } = options;
  const sessions = new Sessions(limits);
  let sso: SsoSessions | undefined;
  let viewers: Viewers;
  const closeParts = async (): Promise<void> => {
    sessions.close();
    await gateway.close();
    await callers.close();
    await sso?.close();
  };
  try {
    const hasLogins = await callers.needsLogin();
    if (options.sso !== undefined && !hasLogins) {
      const message = 'single sign-on would protect nothing, because these brokers need no login: use a SASL listener';
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    sso = options.sso && new SsoSessions(options.sso, { client, limits, audit, logger });
    viewers = new Viewers(callers, sessions, sso);
    const sessionCount = { samples: () => [gauge('moldau_console_sessions', 'Open sessions.', sessions.size)] };
    const metrics = sharedExposition(() => [server, callers, gateway, audit, sessionCount, ...(sso ? [sso] : [])]);
    const app = new Hono<HttpEnv>()
      .use(async (c, next) => {
        await next();
        for (const [name, value] of Object.entries(BROWSER_HEADERS)) c.res.headers.set(name, value);
      })
      .get('/health', () => jsonResponse({ status: 'healthy' }))
      .get('/metrics', async (c) => {
        await callers.of(c);
        return new Response(await metrics(), {
          headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' },
        });
      })
      .route('/api', sessionRoutes({ callers, viewers, audit, sso, facts }))
      .route('/api/sessions', sessionListRoutes({ viewers, sessions, sso, audit }))
      .route('/api/audit', auditRoutes(viewers, audit))
      .route('/api/registry', registryRoutes({ viewers, audit, registry, isMasking: facts().is_masking }))
      .route('/api/connect', connectRoutes({ viewers, audit, connect, isMasking: facts().is_masking }))
      .route('/api/streams', streamsRoutes(viewers))
      .route('/api/flow', flowRoutes(viewers))
      .route('/api/mirrors', mirrorRoutes({ viewers, audit, protocol: facts().protocol }))
      .route('/api', gateway.app)
      .route('/', pageRoutes(options.pages ?? builtPages()));
    const { tls, insecure, allowedHosts } = options;
    const server = await serveHttp({ listen, tls, insecure, allowedHosts, app, logger, hasLogins });
    const close = async (): Promise<void> => {
      await server.close();
      await closeParts();
    };
    return { url: server.url, close, [Symbol.asyncDispose]: close };
  } catch (error) {
    await closeParts();
    throw error;
  }
}

function factsOf({ client, readOnly, masks = [], version, title, registry, connect }: ConsoleOptions): ConsoleFacts {
  return {
    is_read_only: readOnly ?? false,
    is_masking: masks.length > 0,
    version: version ?? 'unknown',
    title: title ?? '',
    protocol: client.bootstrap[0]?.startsWith('kafka://') ? 'kafka' : 'grpc',
    has_registry: registry !== undefined,
    connect: [...(connect?.keys() ?? [])],
  };
}

function registryClientOptions({ url, login, ca }: ServiceOptions): RegistryClientOptions {
  const own = login === undefined || 'token' in login ? login : { username: login.user, password: login.password };
  return { url, login: own, tls: ca && { ca } };
}
