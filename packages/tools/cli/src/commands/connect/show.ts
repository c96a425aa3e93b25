import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import {
  entriesIn,
  forEachName,
  listIn,
  type RestOptions,
  restClient,
  textIn,
  valueIn,
  warningsIn,
} from './rest-client.ts';

interface Status {
  readonly name: string;
  readonly type: string;
  readonly state: string;
  readonly warnings: readonly string[];
  readonly tasks: readonly {
    readonly task: number;
    readonly state: string;
    readonly worker: string;
    readonly trace: string;
    readonly note: string;
    readonly blocked?: true;
    readonly warnings: readonly string[];
  }[];
}

export async function listConnectors(context: Context, options: RestOptions): Promise<number> {
  const rest = await restClient(context, options);
  const all = entriesIn(await rest('GET', ['connectors'], { query: 'expand=status&expand=info' }));
  const items = all.map(([, each]) => {
    const { tasks, warnings, ...status } = statusOf(valueIn(each, 'status'));
    const count = (wanted: string): number => tasks.filter(({ state, blocked }) => state === wanted && !blocked).length;
    return {
      ...status,
      class: textIn(each, 'info', 'config', 'connector.class'),
      tasks: tasks.length,
      running: count('RUNNING'),
      failed: count('FAILED'),
      warnings: allWarnings({ warnings, tasks }).size,
    };
  });
  return await context.show({
    kind: 'ConnectorList',
    items,
    columns: [
      { header: 'NAME', value: ({ name }) => name },
      { header: 'TYPE', value: ({ type }) => type },
      { header: 'STATE', value: ({ state }) => state },
      { header: 'TASKS', value: ({ tasks }) => tasks, right: true },
      { header: 'RUNNING', value: ({ running }) => running, right: true },
      { header: 'FAILED', value: ({ failed }) => failed, right: true },
      { header: 'CLASS', value: (item) => item.class },
      { header: 'WARNINGS', value: ({ warnings }) => warnings, right: true },
    ],
  });
}

/**
 * Shows a row for each task, and one for a connector that has none. The table has the first line of a trace. That line
 * often says only where the task has stopped, so the causes follow as notes.
 */
export async function showStatus(context: Context, names: readonly string[], options: RestOptions): Promise<number> {
  const rest = await restClient(context, options);
  const { items: statuses, errors } =
    names.length > 0
      ? await forEachName(names, (name) => rest('GET', ['connectors', name, 'status']))
      : {
          items: entriesIn(await rest('GET', ['connectors'], { query: 'expand=status' })).map(([, each]) =>
            valueIn(each, 'status'),
          ),
          errors: [],
        };
  const all = statuses.map(statusOf);
  const items = all.flatMap(({ name, state, tasks, warnings }) =>
    (tasks.length > 0 ? tasks : [{ task: null, state, worker: '', trace: '', note: '', warnings: [] }]).map((task) => ({
      connector: name,
      ...task,
      warnings: [...warnings, ...task.warnings],
      healthy: task.state === state && state !== 'FAILED' && !('blocked' in task),
    })),
  );
  const code = await context.show({
    kind: 'ConnectorTaskList',
    items,
    errors,
    columns: [
      { header: 'CONNECTOR', value: ({ connector }) => connector },
      { header: 'TASK', value: ({ task }) => task ?? '', right: true },
      { header: 'STATE', value: ({ state }) => state },
      { header: 'WORKER', value: ({ worker }) => worker },
      { header: 'ERROR', value: ({ trace }) => trace.split('\n', 1)[0] ?? '' },
      { header: 'NOTE', value: ({ note }) => note },
    ],
  });
  for (const { connector, task, trace } of items)
    for (const [cause] of trace.matchAll(/(?<=^Caused by: ).*/gm))
      context.note(`${connector}, task ${task}: caused by: ${cause}`);
  for (const status of all) for (const warning of allWarnings(status)) context.note(`${status.name}: ${warning}`);
  return code === EXIT.done && items.some(({ healthy }) => !healthy) ? EXIT.no : code;
}

function allWarnings({ warnings, tasks }: Pick<Status, 'warnings' | 'tasks'>): ReadonlySet<string> {
  return new Set([...warnings, ...tasks.flatMap((task) => task.warnings)]);
}

export function statusOf(json: unknown): Status {
  const tasks = listIn(json, 'tasks').map((task) => ({
    task: Number(valueIn(task, 'id')),
    state: textIn(task, 'state'),
    worker: textIn(task, 'worker_id'),
    trace: textIn(task, 'trace'),
    note: textIn(task, 'note'),
    warnings: warningsIn(task),
    ...(valueIn(task, 'blocked') === true && { blocked: true as const }),
  }));
  return {
    name: textIn(json, 'name'),
    type: textIn(json, 'type'),
    state: textIn(json, 'connector', 'state'),
    warnings: warningsIn(json, 'connector'),
    tasks,
  };
}

export async function showPlugins(context: Context, name: string | undefined, options: RestOptions): Promise<number> {
  const rest = await restClient(context, options);
  if (name === undefined) {
    const plugins = listIn(await rest('GET', ['connector-plugins'], { query: 'connectorsOnly=false' }));
    return await context.show({
      kind: 'PluginList',
      items: plugins.map((each) => ({
        name: textIn(each, 'class'),
        type: textIn(each, 'type'),
        version: textIn(each, 'version'),
      })),
      columns: [
        { header: 'TYPE', value: ({ type }) => type },
        { header: 'VERSION', value: ({ version }) => version },
        { header: 'NAME', value: (plugin) => plugin.name },
      ],
    });
  }
  const settings = listIn(await rest('GET', ['connector-plugins', name, 'config']));
  return await context.show({
    kind: 'PluginSettingList',
    items: settings.map((each) => ({
      name: textIn(each, 'name'),
      type: textIn(each, 'type').toLowerCase(),
      required: valueIn(each, 'required') === true,
      default: textIn(each, 'default_value'),
      documentation: textIn(each, 'documentation'),
    })),
    columns: [
      { header: 'SETTING', value: (setting) => setting.name },
      { header: 'TYPE', value: ({ type }) => type },
      { header: 'DEFAULT', value: (setting) => (setting.required ? 'required' : setting.default) },
      { header: 'MEANING', value: ({ documentation }) => documentation },
    ],
  });
}
