import { present, shortened } from '@moldau/base';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { type Definition, readDefinitions } from './definitions.ts';
import {
  entriesIn,
  forEachName,
  listIn,
  type Rest,
  type RestOptions,
  restClient,
  textIn,
  valueIn,
  warningsIn,
} from './rest-client.ts';

const HIDDEN = '[hidden]';

type Options = RestOptions & { readonly file: readonly string[] };

interface CheckedDefinition extends Definition {
  /** The settings that the worker knows, and that are no passwords. */
  readonly visible: ReadonlySet<string>;
  readonly problems: readonly JsonError[];
  readonly warnings: readonly string[];
}

interface Difference {
  readonly connector: string;
  readonly change: 'create' | 'add' | 'change' | 'remove';
  readonly setting: string;
  readonly old: string | undefined;
  readonly new: string | undefined;
}

const DIFFERENCES: ListingSpec<Difference> = {
  kind: 'ConnectorChangeList',
  columns: [
    { header: 'CONNECTOR', value: ({ connector }) => connector },
    { header: 'CHANGE', value: ({ change }) => change },
    { header: 'SETTING', value: ({ setting }) => setting },
    { header: 'OLD', value: ({ old }) => old ?? '' },
    { header: 'NEW', value: (difference) => difference.new ?? '' },
  ],
};

export async function validate(context: Context, options: Options): Promise<number> {
  const { checked, errors } = await check(context, options);
  return await context.show({
    kind: 'ConnectorValidationList',
    items: checked.map(({ name, problems, warnings }) => ({
      name,
      valid: problems.length === 0,
      ...(warnings.length > 0 && { warnings }),
    })),
    errors,
    columns: [
      { header: 'CONNECTOR', value: ({ name }) => name },
      { header: 'VALID', value: ({ valid }) => valid },
    ],
  });
}

/** Changes nothing unless all connectors are valid. It stops at the first failure, and the next run continues there. */
export async function apply(context: Context, options: Options): Promise<number> {
  const { rest, checked, errors } = await check(context, options);
  if (errors.length > 0) {
    context.note('nothing was changed');
    return await context.show({ ...DIFFERENCES, items: [], errors });
  }
  const existing = new Map(entriesIn(await rest('GET', ['connectors'], { query: 'expand=info' })));
  const listing = context.listing(DIFFERENCES);
  for (const connector of checked) {
    const { name, initialState } = connector;
    const current = existing.has(name)
      ? new Map(entriesIn(existing.get(name), 'info', 'config').map(([setting, value]) => [setting, String(value)]))
      : undefined;
    const differences = differencesOf(connector, current);
    const config = Object.fromEntries(connector.config);
    if (differences.length === 0) context.note(`${name} is unchanged`);
    else if (context.options.dryRun !== true) {
      if (current === undefined)
        await rest('POST', ['connectors'], { body: { name, config, initial_state: initialState } });
      else await rest('PUT', ['connectors', name, 'config'], { body: config });
    }
    await listing.add(differences);
  }
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  return await listing.end();
}

function differencesOf(
  { name, config, visible }: CheckedDefinition,
  current: ReadonlyMap<string, string> | undefined,
): Difference[] {
  const settings = [...new Set([...config.keys(), ...(current?.keys() ?? [])])];
  return settings
    .filter((setting) => setting !== 'name' && config.get(setting) !== current?.get(setting))
    .map((setting) => {
      const shown = (value: string | undefined): string | undefined =>
        value && (visible.has(setting) ? withoutPassword(value) : HIDDEN);
      const change =
        current === undefined ? 'create' : !current.has(setting) ? 'add' : config.has(setting) ? 'change' : 'remove';
      return { connector: name, change, setting, old: shown(current?.get(setting)), new: shown(config.get(setting)) };
    });
}

/** A setting that is no password may be a URL with one. */
function withoutPassword(value: string): string {
  return value.replace(/(:\/\/[^/:@]*:)[^/]*@/g, `$1${HIDDEN}@`).replace(/(password=)[^&;]*/gi, `$1${HIDDEN}`);
}

async function check(
  context: Context,
  options: Options,
): Promise<{ rest: Rest; checked: readonly CheckedDefinition[]; errors: readonly JsonError[] }> {
  const definitions = new Map((await readDefinitions(context, options.file)).map((each) => [each.name, each]));
  const rest = await restClient(context, options);
  const { items, errors } = await forEachName([...definitions.keys()], (name) =>
    checkOne(context, rest, present(definitions.get(name), 'a definition')),
  );
  return { rest, checked: items, errors: [...errors, ...items.flatMap(({ problems }) => problems)] };
}

async function checkOne(context: Context, rest: Rest, definition: Definition): Promise<CheckedDefinition> {
  const { name, config } = definition;
  const plugin = config.get('connector.class')?.trim() ?? '';
  const result = await rest('PUT', ['connector-plugins', plugin, 'config', 'validate'], {
    body: Object.fromEntries(config),
  });
  const fields = listIn(result, 'configs');
  const nameOf = (field: unknown): string => textIn(field, 'definition', 'name');
  const known = new Set(fields.map(nameOf));
  // Kafka's workers, and older ones, judge no names.
  const warnings =
    valueIn(result, 'warnings') === undefined
      ? [...config.keys()]
          .filter((setting) => !known.has(setting))
          .map((setting) => `the worker does not know the setting ${shortened(setting)}`)
      : warningsIn(result);
  for (const warning of warnings) context.note(`${name}: ${warning}`);
  const problems = fields.flatMap((field) =>
    listIn(field, 'value', 'errors').map((problem) => ({
      name,
      code: 'INVALID_CONFIG',
      message: `${name}: ${textIn(field, 'value', 'name')}: ${textIn(problem)}`,
    })),
  );
  return {
    ...definition,
    problems,
    warnings,
    visible: new Set(fields.filter(isVisible).map(nameOf)),
  };
}

function isVisible(field: unknown): boolean {
  return textIn(field, 'definition', 'type') !== 'PASSWORD' && textIn(field, 'value', 'value') !== HIDDEN;
}
