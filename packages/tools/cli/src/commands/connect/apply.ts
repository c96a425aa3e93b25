import { present } from '@moldau/base';
import type { Context } from '../../context.ts';
import type { JsonError } from '../../output/json.ts';
import type { ListingSpec } from '../../output/listing.ts';
import {
  type CheckedDefinition,
  checkDefinition,
  type Difference,
  differencesOf,
  storeDefinition,
  storedConfigs,
} from './changes.ts';
import { readDefinitions } from './definitions.ts';
import { forEachName, type Rest, type RestOptions, restClient } from './rest-client.ts';

type Options = RestOptions & { readonly file: readonly string[] };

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
  const existing = await storedConfigs(rest);
  const listing = context.listing(DIFFERENCES);
  for (const connector of checked) {
    const current = existing.get(connector.name);
    const differences = differencesOf(connector, current);
    if (differences.length === 0) context.note(`${connector.name} is unchanged`);
    else if (context.options.dryRun !== true) await storeDefinition(rest, connector, current);
    await listing.add(differences);
  }
  if (context.options.dryRun === true) context.note('nothing was changed: --dry-run');
  return await listing.end();
}

async function check(
  context: Context,
  options: Options,
): Promise<{ rest: Rest; checked: readonly CheckedDefinition[]; errors: readonly JsonError[] }> {
  const definitions = new Map((await readDefinitions(context, options.file)).map((each) => [each.name, each]));
  const rest = await restClient(context, options);
  const { items, errors } = await forEachName([...definitions.keys()], (name) =>
    checkDefinition(context, rest, present(definitions.get(name), 'a definition')),
  );
  return { rest, checked: items, errors: [...errors, ...items.flatMap(({ problems }) => problems)] };
}
