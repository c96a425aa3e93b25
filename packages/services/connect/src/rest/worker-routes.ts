/** The routes about the worker itself. */
import { counter, gauge, type LogLevel, type MetricSample } from '@moldau/base';
import { sharedExposition } from '@moldau/host';
import { TASK_STATES } from '../storage/status-store.ts';
import type { LocalTasks } from '../tasks/local-tasks.ts';
import { COUNTERS } from '../tasks/messages.ts';
import { ROOT_LOGGER } from '../worker/loggers.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import { fieldsOf, type Reply, RestError, type RestRequest, type Route } from './route.ts';

/** By the names of Log4j. */
const LEVELS: ReadonlyMap<string, LogLevel> = new Map([
  ['TRACE', 'debug'],
  ['DEBUG', 'debug'],
  ['INFO', 'info'],
  ['WARN', 'warn'],
  ['ERROR', 'error'],
  ['FATAL', 'error'],
]);

export function workerRoutes(parts: WorkerParts, tasks: LocalTasks): Route[] {
  const { client, settings, membership, configs, levels, statuses } = parts;
  const metrics = sharedExposition(() => [{ samples: () => samples(parts, tasks) }]);
  const loggers = (): string[] => [ROOT_LOGGER, ...configs.names()];
  const levelOf = (name: string): object => {
    if (!loggers().includes(name)) throw new RestError(404, `Logger ${name} not found.`);
    const { level, changedAtMs } = levels.get(name);
    return { level: level.toUpperCase(), last_modified: changedAtMs };
  };
  const setLevel = async ({ name, query, body }: RestRequest): Promise<Reply> => {
    const wanted = fieldsOf(body, 'The body').get('level');
    if (typeof wanted !== 'string') throw new RestError(400, 'The body needs a level');
    const level = LEVELS.get(wanted.toUpperCase());
    if (level === undefined) throw new RestError(404, `The level must be one of ${[...LEVELS.keys()].join(', ')}`);
    levelOf(name);
    levels.set(name, level);
    if (query.get('scope')?.toLowerCase() !== 'cluster') return { body: name === ROOT_LOGGER ? loggers() : [name] };
    await statuses.setLevel(name, level);
    return { status: 204 };
  };
  const root = async (): Promise<Reply> => {
    const { clusterId } = await client.admin().describeCluster();
    return { body: { version: settings.version, commit: 'unknown', kafka_cluster_id: clusterId } };
  };
  const health = (): Reply =>
    membership.isMember
      ? { body: { status: 'healthy', message: 'The worker is a member of its group.' } }
      : { status: 500, body: { status: 'unhealthy', message: 'The worker has lost its group, and runs no tasks.' } };
  return [
    ['GET', '/', root],
    ['GET', '/health', health],
    ['GET', '/metrics', async () => ({ body: await metrics() })],
    ['GET', '/admin/loggers', () => ({ body: Object.fromEntries(loggers().map((name) => [name, levelOf(name)])) })],
    ['GET', '/admin/loggers/:name', ({ name }) => ({ body: levelOf(name) })],
    ['PUT', '/admin/loggers/:name', setLevel],
  ];
}

function* samples({ membership, configs }: WorkerParts, tasks: LocalTasks): Iterable<MetricSample> {
  yield gauge('moldau_connect_member', '1 while the worker is a member of its group.', Number(membership.isMember));
  yield gauge('moldau_connect_generation', 'Generation of the group. Each rebalance raises it.', membership.generation);
  yield gauge('moldau_connect_workers', 'Workers in the group.', membership.workers.size);
  yield gauge('moldau_connect_connectors', 'Connectors of the group.', configs.names().length);
  for (const task of tasks.all) {
    const labels = { connector: task.connector, task: String(task.task) };
    for (const state of TASK_STATES) {
      const help = '1 for the state of a task of this worker, and 0 for the others.';
      yield gauge('moldau_connect_task_state', help, Number(state === task.state), {
        ...labels,
        state: state.toLowerCase(),
      });
    }
    yield gauge('moldau_connect_task_memory_bytes', 'Heap and buffers of a task.', task.memoryBytes ?? 0, labels);
    for (const [name, value] of task.gauges ?? [])
      yield gauge('moldau_connect_task_gauge', 'A number that the connector reports.', value, { ...labels, name });
    const counts = new Map(Object.entries(task.counters ?? {}));
    for (const [name, help] of Object.entries(COUNTERS))
      yield counter(`moldau_connect_task_${name}_total`, help, counts.get(name) ?? 0, labels);
  }
}
