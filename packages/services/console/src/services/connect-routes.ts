/** Passes `/api/connect/NAME/PATH` on to the workers of that name. */
import {
  type ConnectorConfig as Config,
  checkDestination,
  currentLogin,
  HIDDEN,
  type HttpEnv,
  HttpError,
  hasSecretName,
  type IsPassword,
  isHidden,
  jsonResponse,
  readJson,
  requireClusterRight,
  stringifyJson,
  withoutSecrets,
  withSecrets,
} from '@moldau/http';
import { Hono } from 'hono';
import type { Audit } from '../access/audit.ts';
import type { Viewers } from '../access/viewers.ts';
import { askService, restOf, type ServiceOptions, type ServiceRequest, throwRejection } from './service.ts';

/**
 * What a request to the Connect workers does. One that `configures` can make a connector read any topic that its worker
 * may read.
 */
type Effect = 'reads' | 'validates' | 'changes' | 'configures';

/**
 * All requests that the console forwards to the workers, with their actions in the audit log. `*` stands for a name.
 */
const REQUESTS: readonly (readonly [request: string, Effect, action?: string])[] = [
  ['GET ', 'reads'],
  ['GET connectors', 'reads'],
  ['GET connectors/*', 'reads'],
  ['GET connectors/*/config', 'reads'],
  ['GET connectors/*/status', 'reads'],
  ['GET connectors/*/topics', 'reads'],
  ['GET connectors/*/offsets', 'reads'],
  ['GET connectors/*/tasks', 'reads'],
  ['GET connectors/*/tasks/*/status', 'reads'],
  ['GET connector-plugins', 'reads'],
  ['GET connector-plugins/*/config', 'reads'],
  ['PUT connector-plugins/*/config/validate', 'validates'],
  ['POST connectors', 'configures', 'createConnector'],
  ['PUT connectors/*/config', 'configures', 'configureConnector'],
  ['PATCH connectors/*/config', 'configures', 'configureConnector'],
  ['DELETE connectors/*', 'changes', 'deleteConnector'],
  ['PUT connectors/*/pause', 'changes', 'pauseConnector'],
  ['PUT connectors/*/resume', 'changes', 'resumeConnector'],
  ['PUT connectors/*/stop', 'changes', 'stopConnector'],
  ['POST connectors/*/restart', 'changes', 'restartConnector'],
  ['POST connectors/*/tasks/*/restart', 'changes', 'restartTask'],
  ['PUT connectors/*/topics/reset', 'changes', 'resetConnectorTopics'],
  ['PATCH connectors/*/offsets', 'changes', 'alterConnectorOffsets'],
  ['DELETE connectors/*/offsets', 'changes', 'resetConnectorOffsets'],
];

interface Parts {
  readonly viewers: Viewers;
  readonly audit: Audit;
  readonly connect: ReadonlyMap<string, ServiceOptions>;
  readonly isMasking: boolean;
}

export function connectRoutes({ viewers, audit, connect, isMasking }: Parts): Hono<HttpEnv> {
  return new Hono<HttpEnv>().on(['GET', 'POST', 'PUT', 'PATCH', 'DELETE'], '/*', async (c) => {
    const caller = await viewers.callerOf(c);
    const { path: whole, query } = restOf(c.env.target, 2);
    const [name = '', ...path] = whole;
    const service = connect.get(name);
    if (service === undefined)
      throw new HttpError(
        404,
        'NO_CONNECT',
        `this console has no group of Connect workers named ${name}: start it with --connect NAME=URL`,
      );
    const method = c.req.method === 'HEAD' ? 'GET' : c.req.method;
    const [, effect, action] = requestOf(method, path);
    const body = method === 'GET' ? undefined : await readJson(c);
    const run = async (): Promise<Response> => {
      // A validation needs the same right as a change, because it can make a worker connect to any address.
      if (effect === 'reads') await requireClusterRight(caller, 'DescribeConfigs', 'see connectors');
      else await requireClusterRight(caller, 'Alter', 'change connectors');
      if (isMasking && (effect === 'configures' || effect === 'validates')) {
        const message =
          'this console masks records, and a connector could get around that, so it cannot configure connectors: use the command line';
        throw new HttpError(403, 'MASKING', message);
      }
      const login = service.login ?? (await currentLogin(caller.login));
      return await new Exchange(name, { ...service, login }, isMasking).pass({ method, path, query }, body);
    };
    if (action === undefined) return await run();
    const connector = path[1] ?? String(fieldsOf(body)['name']);
    const resource = `connect=${name} connector=${connector}${path[2] === 'tasks' ? ` task=${path[3]}` : ''}`;
    return await audit.change({ c, caller, action, resource }, run);
  });
}

/** Finds a request among those that the console forwards. @throws HttpError */
function requestOf(method: string, path: readonly string[]): (typeof REQUESTS)[number] {
  const found = REQUESTS.find(([request]) => {
    const [wanted, ...pattern] = request.split(/[ /]/).filter(Boolean);
    return (
      wanted === method &&
      pattern.length === path.length &&
      pattern.every((each, at) => each === '*' || each === path[at])
    );
  });
  if (found !== undefined) return found;
  throw new HttpError(
    404,
    'NOT_FOUND',
    'the console forwards only requests about connectors and plugins: call the worker itself for others',
  );
}

type Request = Pick<ServiceRequest, 'method' | 'path' | 'query'>;

/** One request of a viewer to the workers, with the further requests that are needed to hide or restore secrets. */
class Exchange {
  readonly #name: string;
  readonly #service: ServiceOptions;
  readonly #isMasking: boolean;
  readonly #passwords = new Map<string, Promise<IsPassword>>();

  constructor(name: string, service: ServiceOptions, isMasking: boolean) {
    this.#name = `the Connect worker ${name}`;
    this.#service = service;
    this.#isMasking = isMasking;
  }

  async pass(request: Request, body: unknown): Promise<Response> {
    const isConfig = request.path[0] === 'connectors' && request.path[2] === 'config';
    const isCreation = request.path.length === 1 && request.method === 'POST';
    const given = fieldsOf(isCreation ? fieldsOf(body)['config'] : body);
    const restored = (isConfig || isCreation) && (await this.#restored(request, given));
    const response = await this.#ask(request, restored ? restored.config : body);
    const secrets = restored ? restored.secrets : [];
    throwRejection(this.#name, response, (text) =>
      secrets.reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), text),
    );
    if (response.json === undefined) return new Response(null, { status: response.status });
    if (request.path[0] !== 'connectors') return jsonResponse(response.json, response.status);
    return jsonResponse(await this.#shown(response.json, isConfig), response.status);
  }

  /**
   * Puts a connector's current secrets back where a changed configuration has them hidden; returns undefined if it has
   * none hidden. Also rejects a change that would send a kept secret elsewhere. A PATCH keeps the secrets that it
   * omits, and a new connector has none.
   * @throws HttpError
   */
  async #restored({ method, path }: Request, given: Config): Promise<ReturnType<typeof withSecrets> | undefined> {
    const isPatch = method === 'PATCH';
    const hasHidden = Object.values(given).some(isHidden);
    if (!isPatch && !hasHidden) return undefined;
    const connector = path[1];
    const response =
      connector === undefined
        ? undefined
        : await this.#ask({ method: 'GET', path: ['connectors', connector, 'config'] });
    if (response !== undefined && response.status !== 404) throwRejection(this.#name, response);
    const current = fieldsOf(response?.status === 200 ? response.json : undefined);
    const isPassword = await this.#passwordsOf(current);
    const restored = hasHidden ? withSecrets(given, current, isPassword) : undefined;
    checkDestination(isPatch ? { ...withoutSecrets(current, isPassword), ...given } : given, current, isPassword);
    return restored;
  }

  /**
   * Hides the secrets in a response. Configurations are in fields named `config`, at several depths. The fields for a
   * trace, a note, a task's warning and the offset of a source may quote a record.
   */
  async #shown(json: unknown, isConfig: boolean): Promise<unknown> {
    if (Array.isArray(json)) return await Promise.all(json.map((each) => this.#shown(each, false)));
    if (typeof json !== 'object' || json === null) return json;
    const fields = fieldsOf(json);
    // Treat the object as a configuration only if no value in it is an object, because a connector may be named
    // `config` too.
    if (isConfig && Object.values(fields).every((value) => typeof value !== 'object' || value === null))
      return withoutSecrets(fields, await this.#passwordsOf(fields));
    const entries = Object.entries(fields).map(async ([name, value]) => {
      if (this.#isMasking && (name === 'trace' || name === 'note') && typeof value === 'string') return [name, HIDDEN];
      if (this.#isMasking && name === 'warnings' && 'id' in fields && Array.isArray(value))
        return [name, value.map(() => HIDDEN)];
      if (this.#isMasking && name === 'offset' && 'partition' in fields && !('kafka_offset' in fieldsOf(value)))
        return [name, HIDDEN];
      return [name, await this.#shown(value, name === 'config')];
    });
    return Object.fromEntries(await Promise.all(entries));
  }

  /** Tells the settings that the plugin declares as passwords, and those whose name suggests one. */
  async #passwordsOf(config: Config): Promise<IsPassword> {
    const plugin = config['connector.class'];
    // The configuration of a task of Apache Kafka may have no class.
    if (typeof plugin !== 'string') return hasSecretName;
    const ask = async (): Promise<IsPassword> => {
      const { status, json } = await this.#ask({ method: 'GET', path: ['connector-plugins', plugin, 'config'] });
      // The plugin was removed, or the worker is older than KIP-769. Secrets are then recognized only by the names of
      // their settings.
      if (status === 404 || status === 405) return hasSecretName;
      throwRejection(this.#name, { status, json });
      const settings = (Array.isArray(json) ? json : []).map(fieldsOf);
      const declared = new Set(settings.filter(({ type }) => type === 'PASSWORD').map(({ name }) => name));
      return (name) => declared.has(name) || hasSecretName(name);
    };
    const passwords = this.#passwords.get(plugin) ?? ask();
    this.#passwords.set(plugin, passwords);
    return await passwords;
  }

  #ask(request: Request, body?: unknown): ReturnType<typeof askService> {
    const text = body === undefined ? undefined : stringifyJson(body);
    return askService(this.#name, this.#service, { ...request, body: text, login: this.#service.login });
  }
}

function fieldsOf(json: unknown): Config {
  return typeof json === 'object' && json !== null ? Object.fromEntries(Object.entries(json)) : {};
}
