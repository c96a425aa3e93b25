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
import { table } from './table.ts';

export const SETTINGS_PAGE: URL = new URL('../../docs/reference/settings.md', import.meta.url);

const INTRODUCTION = `# All settings

These are the settings of nodes, of the cluster, of brokers, of topics and of groups. [Changing settings](changing-settings.md) explains the column "set on", and which value applies.
The name on a topic or group is given where it differs. \`npm run gen\` writes this page from the source.`;

/** Above this, a limit only says which type a number has. */
const MAX_SHOWN = 2 ** 31 - 1;

/** Returns the whole page. Unlike the other lists, it is committed. */
export function settingsPage(): string {
  const configs = [...NODE_CONFIGS, ...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS];
  const units = SETTING_DEFINITIONS.filter(({ name }) => GREATER_UNITS.some((unit) => unit.name === name));
  const all = table(
    ['setting', 'set on', 'name on a topic or group', 'values', 'default', 'meaning'],
    [...configs.map(row), ...units.map(({ name, type, doc }) => [`\`${name}\``, 'node', '', values(type), '', doc])],
  );
  return `${INTRODUCTION}\n\n${all}\n`;
}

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

function row(definition: ConfigDefinition): string[] {
  const { name, defaultName, scopes, type, defaultValue, fixed, doc } = definition;
  const hasNoDefault = !scopes.includes('cluster') && scopes.length > 0;
  const setting = hasNoDefault ? name : defaultName;
  const places: readonly string[] = hasNoDefault
    ? scopes
    : ['node', ...(definition.perListener ? ['listener'] : scopes)];
  const shown = defaultValue === undefined || defaultValue === '' ? '' : `\`${defaultValue}\``;
  const topicName = name === setting ? '' : `\`${name}\``;
  const allowed = fixed === undefined ? values(type) : (defaultValue ?? '');
  return [`\`${setting}\``, places.join(', '), topicName, allowed, shown, doc];
}
