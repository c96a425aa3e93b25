import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import {
  BROKER_CONFIGS,
  type ConfigDefinition,
  type ConfigType,
  GREATER_UNITS,
  GROUP_CONFIGS,
  NODE_CONFIGS,
  SETTING_DEFINITIONS,
  TOPIC_CONFIGS,
} from '@moldau/settings';
import { expect, test } from 'vitest';

const PAGE = fileURLToPath(new URL('../../../../docs/reference/settings.md', import.meta.url));
const TABLE = /^\| setting \|.*\n(?:\|.*\n)+/m;
const HEAD =
  '| setting | set on | name on a topic or group | values | default | meaning |\n|---|---|---|---|---|---|\n';

/** Above this, a limit only says which type a number has. */
const MAX_SHOWN = 2 ** 31 - 1;

function values(type: ConfigType): string {
  switch (type.kind) {
    case 'integer': {
      if (type.min === type.max) return String(type.min);
      const range = type.max < MAX_SHOWN ? `${type.min} to ${type.max}` : `≥ ${type.min}`;
      return type.except === undefined ? range : `${range}, but not ${type.except}`;
    }
    case 'decimal':
      return `${type.min} to ${type.max}`;
    case 'boolean':
      return 'true, false';
    case 'text':
      return type.secret ? 'secret' : 'text';
    case 'choice':
      return type.values.map((value) => value || 'empty').join(', ');
    case 'list':
      if ('of' in type)
        return type.of === 'replicas' ? 'list of partition:broker, or *' : 'list of topic:partition:offset';
      return type.values === undefined ? 'list' : `list of ${type.values.join(', ')}`;
  }
}

function row(definition: ConfigDefinition): string {
  const { name, defaultName, scopes, type, defaultValue, fixed, doc } = definition;
  const hasNoDefault = !scopes.includes('cluster') && scopes.length > 0;
  const setting = hasNoDefault ? name : defaultName;
  const places: readonly string[] = hasNoDefault
    ? scopes
    : ['node', ...(definition.perListener ? ['listener'] : scopes)];
  const shown = defaultValue === undefined || defaultValue === '' ? '' : `\`${defaultValue}\``;
  const topicName = name === setting ? '' : `\`${name}\``;
  const allowed = fixed === undefined ? values(type) : (defaultValue ?? '');
  return `| \`${setting}\` | ${places.join(', ')} | ${topicName} | ${allowed} | ${shown} | ${doc} |\n`;
}

/** `vitest run PATH -u` writes the table again. */
test('settings page: its table has every setting as the source defines it', async () => {
  const configs = [...NODE_CONFIGS, ...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS];
  const units = SETTING_DEFINITIONS.filter(({ name }) => GREATER_UNITS.some((unit) => unit.name === name));
  const table = [
    HEAD,
    ...configs.map(row),
    ...units.map(({ name, type, doc }) => `| \`${name}\` | node | | ${values(type)} | | ${doc} |\n`),
  ];
  const page = readFileSync(PAGE, 'utf8');
  expect(page).toMatch(TABLE);
  await expect(page.replace(TABLE, () => table.join(''))).toMatchFileSnapshot(PAGE);
});
