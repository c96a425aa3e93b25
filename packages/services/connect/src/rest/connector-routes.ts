/** The routes below /connectors, except offsets. Each one first reads the topics to their ends. */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { conflictText } from '@moldau/base';
import { hasOwnLogin } from '@moldau/http';
import type { RawConfig } from '../sdk/config.ts';
import {
  type ConnectorRecord,
  configRevisionOf,
  runOf,
  type TargetState,
  taskNumbers,
  withNewTasks,
  withRestarts,
  withState,
} from '../storage/connector-record.ts';
import { startingState } from '../tasks/local-tasks.ts';
import { hiddenConfig } from '../worker/hidden-settings.ts';
import { storedWarnings } from '../worker/setting-warnings.ts';
import { findConnector } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import { validateRequest } from './config-requests.ts';
import { configIn, fieldsOf, isTrue, type Reply, RestError, type RestRequest, type Route } from './route.ts';

/** The claims and shares of all tasks must fit into one record of the group's coordinator. */
const GROUP_TASKS_MAX = 2_000;
const STORED_PLAIN =
  'It is stored in plain text. Workers encrypt it when they have a secret key, and metadata.version is 19.';
const STATES: readonly TargetState[] = ['RUNNING', 'PAUSED', 'STOPPED'];

export function connectorRoutes(parts: WorkerParts): Route[] {
  const { configs, plugins, statuses } = parts;
  const read = (show: (record: ConnectorRecord, request: RestRequest) => unknown) => async (request: RestRequest) => {
    await catchUp(parts);
    return { body: await show(requireConnector(request.name, configs.get(request.name)), request) };
  };
  const setState = (state: TargetState, status: number) => async (request: RestRequest) => {
    await configs.update(request.name, (current) => withState(requireConnector(request.name, current), state));
    return { status };
  };
  return [
    ['GET', '/connectors', (request) => list(parts, request)],
    ['POST', '/connectors', (request) => create(parts, request)],
    ['GET', '/connectors/:name', read((record, { name, query }) => infoOf(parts, name, record, query))],
    ['DELETE', '/connectors/:name', (request) => remove(parts, request)],
    ['GET', '/connectors/:name/config', read(({ config }) => hiddenConfig(plugins, config))],
    ['PUT', '/connectors/:name/config', (request) => put(parts, request)],
    ['PATCH', '/connectors/:name/config', (request) => patch(parts, request)],
    ['GET', '/connectors/:name/status', read((record, { name }) => statusOf(parts, name, record))],
    ['PUT', '/connectors/:name/pause', setState('PAUSED', 202)],
    ['PUT', '/connectors/:name/resume', setState('RUNNING', 202)],
    ['PUT', '/connectors/:name/stop', setState('STOPPED', 204)],
    ['POST', '/connectors/:name/restart', (request) => restart(parts, request)],
    [
      'GET',
      '/connectors/:name/tasks',
      read((record, { name }) => {
        const { tasks, config } = infoOf(parts, name, record);
        return tasks.map((id) => ({ id, config }));
      }),
    ],
    [
      'GET',
      '/connectors/:name/tasks/:task/status',
      read((record, request) => tasksOf(parts, request.name, record)[taskIn(request, record)]),
    ],
    [
      'POST',
      '/connectors/:name/tasks/:task/restart',
      async (request) => {
        await configs.update(request.name, (current) =>
          withRestarts(current, [taskIn(request, requireConnector(request.name, current))]),
        );
        return { status: 204 };
      },
    ],
    [
      'GET',
      '/connectors/:name/topics',
      async ({ name }) => {
        await catchUp(parts);
        return { body: { [name]: { topics: statuses.topicsOf(name) } } };
      },
    ],
    ['PUT', '/connectors/:name/topics/reset', ({ name }) => statuses.resetTopics(name).then(() => ({ status: 202 }))],
  ];
}

/** @throws RestError */
export function requireConnector(name: string, record: ConnectorRecord): ConnectorRecord {
  if (record.state === 'DELETED') throw new RestError(404, `Connector ${name} not found`);
  return record;
}

async function catchUp({ configs, statuses }: WorkerParts): Promise<void> {
  await Promise.all([configs.log.readToEnd(), statuses.log.readToEnd()]);
}

async function list(parts: WorkerParts, { query }: RestRequest): Promise<Reply> {
  await catchUp(parts);
  const names = parts.configs.names();
  const expand = query.getAll('expand');
  if (expand.length === 0) return { body: names };
  const expanded = async (name: string, record: ConnectorRecord): Promise<object> => ({
    ...(expand.includes('status') && { status: await statusOf(parts, name, record) }),
    ...(expand.includes('info') && { info: infoOf(parts, name, record, query) }),
  });
  const entries = await Promise.all(names.map(async (name) => [name, await expanded(name, parts.configs.get(name))]));
  return { body: Object.fromEntries(entries) };
}

async function create(parts: WorkerParts, { body, query }: RestRequest): Promise<Reply> {
  const fields = fieldsOf(body, 'The body');
  const given = fields.get('name') ?? '';
  if (typeof given !== 'string') throw new RestError(400, 'The name must be a string');
  const name = given.trim();
  const wanted = fields.get('initial_state') ?? 'RUNNING';
  const state = STATES.find((each) => typeof wanted === 'string' && each === wanted.toUpperCase());
  if (state === undefined) throw new RestError(400, `The initial_state must be one of ${STATES.join(', ')}`);
  return await configure(parts, { name, query }, state, (current) => {
    if (current.state !== 'DELETED') throw new RestError(409, `Connector ${name} already exists`);
    return configIn(fields.get('config'));
  });
}

function put(parts: WorkerParts, request: RestRequest): Promise<Reply> {
  return configure(parts, request, 'RUNNING', () => configIn(request.body));
}

function patch(parts: WorkerParts, { name, query, body }: RestRequest): Promise<Reply> {
  return configure(parts, { name, query }, 'RUNNING', (current) => {
    const merged = new Map([
      ...Object.entries(hiddenConfig(parts.plugins, requireConnector(name, current).config)),
      ...fieldsOf(body, 'The configuration'),
    ]);
    return configIn(Object.fromEntries([...merged].filter(([, value]) => value !== null)));
  });
}

/** Creates or changes a connector. `firstState` applies only to a new one. */
async function configure(
  parts: WorkerParts,
  { name, query }: Pick<RestRequest, 'name' | 'query'>,
  firstState: TargetState,
  configFrom: (current: ConnectorRecord) => RawConfig,
): Promise<Reply> {
  const { configs } = parts;
  const { before, after } = await configs.update(name, async (current) => {
    if (current.state === 'DELETED') checkVersion(parts, { name, query }, current);
    const config = { name, ...configFrom(current) };
    if (config.name !== name || name !== name.trim())
      throw new RestError(400, 'The name in the configuration must be that of the connector, without outer blanks');
    // Otherwise the answer to an outdated version would tell whether a guessed secret is the stored one.
    if (!isDeepStrictEqual(hiddenConfig(parts.plugins, config), config)) checkVersion(parts, { name, query }, current);
    const { plan, problems } = await validateRequest(parts, { stored: current.config, given: config });
    // A repeated request finds its own change, which is no conflict.
    if (plan !== undefined && isDeepStrictEqual({ ...current, ...plan }, current)) return current;
    checkVersion(parts, { name, query }, current);
    if (plan === undefined) {
      const lines = Object.entries(problems).map(([setting, problem]) => `${setting}: ${problem}`);
      const title = `Connector configuration is invalid and contains the following ${lines.length} error(s):`;
      throw new RestError(400, [title, ...lines].join('\n'));
    }
    const total = configs.names().reduce((sum, each) => sum + configs.get(each).taskCount, 0);
    if (total - current.taskCount + plan.taskCount > GROUP_TASKS_MAX)
      throw new RestError(400, `A group of workers has at most ${GROUP_TASKS_MAX} tasks: start another group`);
    return withNewTasks(current, current.state === 'DELETED' ? { ...plan, state: firstState } : plan);
  });
  const body = infoOf(parts, name, after);
  return before.state === 'DELETED'
    ? { status: 201, body, location: `/connectors/${encodeURIComponent(name)}` }
    : { body };
}

/**
 * Returns a hash of a connector's settings, which a stop or a restart does not change. The secrets could be guessed from
 * it, so the revision of the settings stands for them. That alone is not enough, because a worker of 0.3.0 does not raise it.
 */
function versionOf({ plugins }: WorkerParts, record: ConnectorRecord): string {
  const settings = JSON.stringify([
    configRevisionOf(record),
    Object.entries(hiddenConfig(plugins, record.config)).sort(),
  ]);
  return createHash('sha256').update(settings).digest('hex').slice(0, 16);
}

/** Refuses a request whose `expected_version` is not that of the connector. @throws RestError */
function checkVersion(
  parts: WorkerParts,
  { name, query }: Pick<RestRequest, 'name' | 'query'>,
  record: ConnectorRecord,
): void {
  const expected = query.get('expected_version');
  if (expected === null || expected === versionOf(parts, record)) return;
  const difference = record.state === 'DELETED' ? 'it was deleted' : 'it has other settings';
  throw new RestError(409, conflictText(`Connector ${name}`, difference));
}

async function remove(parts: WorkerParts, request: RestRequest): Promise<Reply> {
  const { configs, statuses } = parts;
  const { name } = request;
  await configs.update(name, (current) => {
    checkVersion(parts, request, requireConnector(name, current));
    return withNewTasks(current, { state: 'DELETED', config: {}, taskCount: 0 });
  });
  await statuses.resetTopics(name);
  return { status: 204 };
}

/** Restarts a connector's tasks. It has no instance besides them, so without `includeTasks` nothing restarts. */
async function restart(parts: WorkerParts, { name, query }: RestRequest): Promise<Reply> {
  const includeTasks = isTrue(query, 'includeTasks');
  const onlyFailed = isTrue(query, 'onlyFailed');
  await parts.statuses.log.readToEnd();
  const { after } = await parts.configs.update(name, (current) => {
    const tasks = tasksOf(parts, name, requireConnector(name, current));
    const chosen = tasks.filter(({ state }) => includeTasks && (!onlyFailed || state === 'FAILED'));
    return withRestarts(
      current,
      chosen.map(({ id }) => id),
    );
  });
  return includeTasks || onlyFailed ? { status: 202, body: await statusOf(parts, name, after) } : { status: 204 };
}

function taskIn({ name, task }: RestRequest, record: ConnectorRecord): number {
  const found = taskNumbers(record).find((number) => String(number) === task);
  if (found === undefined) throw new RestError(404, `Task ${name}-${task} not found`);
  return found;
}

/** The version comes only with `expand=version`, because clients of Kafka's API may reject an unknown field. */
function infoOf(parts: WorkerParts, name: string, record: ConnectorRecord, query?: URLSearchParams) {
  const version = query?.getAll('expand').includes('version') ? versionOf(parts, record) : undefined;
  const tasks = taskNumbers(record).map((task) => ({ connector: name, task }));
  return { name, config: hiddenConfig(parts.plugins, record.config), tasks, type: record.type, version };
}

async function statusOf(parts: WorkerParts, name: string, record: ConnectorRecord) {
  const { membership, plugins, settings } = parts;
  const tasks = tasksOf(parts, name, record);
  const version = findConnector(plugins, record.config)?.version;
  const plain = hasOwnLogin(settings.client) ? parts.configs.plainSecrets(name) : [];
  const lines = [
    ...((await storedWarnings(record.config, { ...settings, plugins })) ?? []),
    ...(version === undefined ? [] : plain.map((setting) => `${setting}: ${STORED_PLAIN}`)),
  ];
  const warnings = lines.length > 0 ? lines : undefined;
  const connector = { state: record.state, worker_id: membership.leader, version, warnings };
  return { name, connector, tasks, type: record.type };
}

function tasksOf({ statuses, membership, plugins }: WorkerParts, name: string, record: ConnectorRecord) {
  const version = findConnector(plugins, record.config)?.version;
  const known = statuses.tasksOf(name, membership.workers);
  return taskNumbers(record).map((id) => {
    const last = known.findLast(({ task }) => task === id);
    // What a worker says about an earlier run must not pass for the result of a restart or a new configuration.
    const current = last?.run === runOf(record, id) ? last : undefined;
    const state = current?.state ?? (last === undefined ? 'UNASSIGNED' : startingState(record, id));
    const { trace, note, warnings, blocked } = current ?? {};
    return { id, state, worker_id: last?.address ?? '', version, trace, note, warnings, blocked };
  });
}
