import {
  BROKER_CONFIGS,
  type ConfigDefinition,
  type ConfigType,
  GREATER_UNITS,
  GROUP_CONFIGS,
  NODE_CONFIGS,
  TOPIC_CONFIGS,
} from '@moldau/settings';
import { table } from './table.ts';

export const SETTINGS_PAGE: URL = new URL('../../docs/reference/settings.md', import.meta.url);

const INTRODUCTION = `# All settings

[Changing settings](changing-settings.md) says how to set them, and which value applies. \`npm run gen\` writes this page from the source.`;

const DEFAULT_NOTE =
  'The cluster or a node can set the default of those with a note in brackets, which gives the name for that if it differs.';

/** Each setting is in the first section that takes it. */
const SECTIONS: readonly { title: string; note: string; takes: (definition: ConfigDefinition) => boolean }[] = [
  {
    title: 'Topics',
    note: DEFAULT_NOTE,
    takes: ({ scopes }) => scopes.includes('topic'),
  },
  { title: 'Groups', note: DEFAULT_NOTE, takes: ({ scopes }) => scopes.includes('group') },
  {
    title: 'The cluster',
    note: 'A node may have these in its own settings too.',
    takes: ({ scopes }) => scopes.includes('cluster') && !scopes.includes('broker'),
  },
  {
    title: 'The cluster or one broker',
    note: 'A node may have these in its own settings too, except those marked "broker only".',
    takes: ({ scopes }) => scopes.includes('broker'),
  },
  { title: 'Nodes', note: 'A node reads these when it starts.', takes: ({ perListener }) => !perListener },
  {
    title: 'Nodes or one listener',
    note: 'With the prefix `listener.name.NAME.`, one listener gets its own value.',
    takes: () => true,
  },
];

/** Above this, a limit only says which type a number has. */
const MAX_SHOWN = 2 ** 31 - 1;

/** Returns the whole page. Unlike the other lists, it is committed. */
export function settingsPage(): string {
  const all = [...NODE_CONFIGS, ...TOPIC_CONFIGS, ...GROUP_CONFIGS, ...BROKER_CONFIGS];
  const listed = all.filter(({ isManaged, hasNoEffect }) => !isManaged && !hasNoEffect);
  const sections = SECTIONS.map((section) => {
    const own = listed.filter((definition) => SECTIONS.find(({ takes }) => takes(definition)) === section);
    return `## ${section.title}\n\n${section.note}\n\n${table(['setting', 'values', 'default', 'meaning'], own.map(row))}`;
  });
  const others = [
    `These settings of Kafka are accepted and have no effect: ${names(all.filter(({ hasNoEffect }) => hasNoEffect))}.`,
    `A node also takes these in place of the setting in ms: ${names(GREATER_UNITS)}.`,
  ];
  return `${[INTRODUCTION, ...sections, '## Other names', ...others].join('\n\n')}\n`;
}

function names(settings: readonly { readonly name: string }[]): string {
  return settings.map(({ name }) => `\`${name}\``).join(', ');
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
  const { name, type, defaultValue = '', fixed, doc } = definition;
  const shown = defaultValue === '' ? '' : `\`${defaultValue}\``;
  return [`\`${name}\`${placeNote(definition)}`, fixed === undefined ? values(type) : defaultValue, shown, doc];
}

/** Says where else than in its section's place a setting is accepted, or that it is not. */
function placeNote({ name, defaultName, scopes }: ConfigDefinition): string {
  if (!scopes.includes('cluster')) return scopes.includes('broker') ? ' (broker only)' : '';
  if (!scopes.includes('topic') && !scopes.includes('group')) return '';
  return name === defaultName ? ' (same name)' : ` (\`${defaultName}\`)`;
}
