/** The routes below /connector-plugins, from which user interfaces build their forms. */
import { HIDDEN } from '@moldau/http';
import { type ConfigField, type ConfigSchema, field, type RawConfig } from '../sdk/config.ts';
import { findPlugin, type Plugin } from '../sdk/plugin.ts';
import { hiddenConfig } from '../worker/hidden-settings.ts';
import { PLUGIN_TYPES } from '../worker/plugins.ts';
import { warningLines } from '../worker/setting-warnings.ts';
import { findConnector } from '../worker/validation.ts';
import type { WorkerParts } from '../worker/worker-parts.ts';
import { validateRequest } from './config-requests.ts';
import { configIn, isTrue, type Reply, RestError, type RestRequest, type Route } from './route.ts';

const UNDEFINED_FIELD = field.string({ doc: '', default: '', importance: 'low' });

export function pluginRoutes(parts: WorkerParts): Route[] {
  const list = ({ query }: RestRequest): Reply => ({
    body: parts.plugins
      .filter(({ type }) => type === 'source' || type === 'sink' || !isTrue(query, 'connectorsOnly', true))
      .sort((left, right) => (left.name < right.name ? -1 : 1))
      .map(({ name, type, version }) => ({ class: name, type, version })),
  });
  return [
    ['GET', '/connector-plugins', list],
    [
      'GET',
      '/connector-plugins/:name/config',
      ({ name }) => ({ body: definitions(withAliases(requirePlugin(parts, name).config)) }),
    ],
    ['PUT', '/connector-plugins/:name/config/validate', (request) => validation(parts, request)],
  ];
}

function requirePlugin({ plugins }: WorkerParts, name: string): Plugin {
  const plugin = findPlugin(plugins, PLUGIN_TYPES, name);
  if (plugin === undefined) throw new RestError(404, `Unknown plugin ${name}.`);
  return plugin;
}

async function validation(parts: WorkerParts, { name, body }: RestRequest): Promise<Reply> {
  const plugin = requirePlugin(parts, name);
  const config: RawConfig = { 'connector.class': plugin.name, ...configIn(body) };
  if (findConnector(parts.plugins, config) !== plugin)
    throw new RestError(400, `The path and connector.class must name the same connector, not ${name}`);
  // What is stored decides about hidden secrets.
  await parts.configs.log.readToEnd();
  const change = { stored: parts.configs.get(config['name'] ?? '').config, given: config };
  const { fields, problems, warnings, unresolved, unchangedSecrets } = await validateRequest(parts, change);
  const shown = hiddenConfig(parts.plugins, unresolved);
  // Clients take a setting that is not listed for unknown. One without bearing is not.
  const known = Object.keys(config).filter((setting) => !Object.hasOwn(warnings, setting));
  const others = new Set([...Object.keys(problems), ...known].filter((setting) => !Object.hasOwn(fields, setting)));
  const all = { ...fields, ...Object.fromEntries([...others].map((setting) => [setting, UNDEFINED_FIELD])) };
  const configs = definitions(all).map((definition) => {
    const given = shown[definition.name];
    const isHidden = given !== undefined && (definition.type === 'PASSWORD' || others.has(definition.name));
    const problem = problems[definition.name];
    const value = {
      name: definition.name,
      value: isHidden ? HIDDEN : (given ?? definition.default_value),
      recommended_values: all[definition.name]?.choices ?? [],
      errors: problem === undefined ? [] : [problem],
      visible: true,
    };
    return { definition, value };
  });
  const groups = [...new Set(configs.flatMap(({ definition }) => definition.group ?? []))];
  return {
    body: {
      name: plugin.name,
      error_count: Object.keys(problems).length,
      groups,
      configs,
      warnings: warningLines(warnings),
      unchanged_secrets: unchangedSecrets.length > 0 ? unchangedSecrets : undefined,
    },
  };
}

/** Adds the older spellings as settings. A console learns from this list which names are passwords. */
function withAliases(schema: ConfigSchema): ConfigSchema {
  const older = Object.entries(schema).flatMap(([name, { type, aliases = [] }]) =>
    aliases.map((alias) => [alias, { ...UNDEFINED_FIELD, type, doc: `Another name of \`${name}\`.` }]),
  );
  return { ...schema, ...Object.fromEntries(older) };
}

function definitions(schema: ConfigSchema) {
  const counts = new Map<string | undefined, number>();
  return Object.entries(schema).map(([name, each]) => {
    const order = (counts.get(each.group) ?? 0) + 1;
    counts.set(each.group, order);
    const required = each.default === undefined;
    return {
      name,
      type: each.type.toUpperCase(),
      required,
      default_value: defaultText(each),
      importance: (each.importance ?? (required ? 'high' : 'medium')).toUpperCase(),
      documentation: each.doc,
      group: each.group ?? null,
      width: 'NONE',
      display_name: name,
      dependents: [],
      order_in_group: order,
      // Its name in Kafka 4.0.
      order,
    };
  });
}

/** Returns the default of a setting as text, a list with commas. */
function defaultText({ default: value }: ConfigField<unknown>): string | null {
  return value === undefined ? null : String(value);
}
