import type { ConfigDefinition } from './config-definition.ts';

const KEY_INDEXES = ['none', 'last', 'history'] as const;

/** See the config `key.index`. */
export type KeyIndexKind = (typeof KEY_INDEXES)[number];

export const KEY_INDEX_CONFIG: ConfigDefinition = {
  name: 'key.index',
  defaultName: 'key.index',
  type: { kind: 'choice', values: KEY_INDEXES },
  defaultValue: 'none',
  scopes: ['topic'],
  isListedOnlyIfSet: true,
  doc: 'Enables reads by key and conditional appends. "last" keeps the last record of each key, and "history" all records of a key until a tombstone erases them. Nothing expires. It is set when the topic is created.',
};

/** Returns the configs that follow from a `key.index`. The controller sets them with it, and they never change. */
export function keyIndexConfigs(keyIndex: KeyIndexKind): Readonly<Record<string, string>> {
  if (keyIndex === 'none') return {};
  return {
    'cleanup.policy': keyIndex === 'last' ? 'compact' : 'delete',
    'retention.ms': '-1',
    'retention.bytes': '-1',
    'local.retention.ms': '-2',
    'local.retention.bytes': '-2',
  };
}

export function keyIndexOf(value: string): KeyIndexKind {
  return KEY_INDEXES.find((kind) => kind === value) ?? 'none';
}
