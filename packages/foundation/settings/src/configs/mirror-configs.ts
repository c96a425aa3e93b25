import type { ConfigDefinition, ConfigType } from './config-definition.ts';

const STATES = ['none', 'mirroring', 'stopped'] as const;

/** See the config `mirror.state`. */
export type MirrorState = (typeof STATES)[number];

/** A value may have an offset for each partition. The older versions of Kafka's DescribeConfigs allow no more. */
const LENGTH_MAX = 32_767;

/** Defines a topic config that only `moldau mirror` sets. */
export function managedConfig(name: string, type: ConfigType, defaultValue: string, doc: string): ConfigDefinition {
  return {
    name,
    defaultName: name,
    type,
    defaultValue,
    scopes: ['topic'],
    isManaged: true,
    lengthMax: LENGTH_MAX,
    doc,
  };
}

const TEXT: ConfigType = { kind: 'text' };

/** What `moldau mirror` notes on a topic. */
export const MIRROR_CONFIGS: readonly ConfigDefinition[] = [
  managedConfig(
    'mirror.state',
    { kind: 'choice', values: STATES },
    'none',
    'Who may write to the topic: producers (none), only a mirror (mirroring), or nobody (stopped). Set by moldau mirror.',
  ),
  managedConfig('mirror.link', TEXT, '', 'The mirror that the topic belongs to. Set by moldau mirror.'),
  managedConfig(
    'mirror.source.topic.id',
    TEXT,
    '',
    'Id of the topic of which this one is a copy. Set by moldau mirror.',
  ),
  managedConfig('mirror.error', TEXT, '', 'Why the mirror no longer copies this topic. Set by moldau mirror.'),
];

/** What a planned failover notes on the topics of its source. */
export const CLOSED_GROUP_CONFIGS: readonly ConfigDefinition[] = [
  managedConfig(
    'mirror.closed.groups',
    TEXT,
    '',
    'The groups that cannot commit offsets of the topic while it is stopped. Set by moldau mirror.',
  ),
  managedConfig(
    'mirror.closed.queues',
    TEXT,
    '',
    'The queues that get no jobs of the topic while it is stopped. Set by moldau mirror.',
  ),
];

export const KEPT_OFFSETS_CONFIG: ConfigDefinition = managedConfig(
  'mirror.kept.offsets',
  TEXT,
  '',
  'By partition, the offset below which a copy keeps records that its source deletes. Set by moldau mirror failback.',
);

export const ORIGINAL_DELETED_CONFIG: ConfigDefinition = managedConfig(
  'mirror.original.deleted',
  { kind: 'boolean' },
  'false',
  'The topic has saved records of a topic that is deleted, so the ACLs of that name no longer open it. Set by the controller.',
);

export function mirrorStateOf(value: string | undefined): MirrorState {
  return STATES.find((state) => state === value) ?? 'none';
}
