/** The settings that the worker reads from the configuration of a connector. They have Kafka's names. */
import { topicNameProblem } from '@moldau/base';
import { idleIf, problemOf } from '../sdk/built-in.ts';
import { type ConfigField, type ConfigOf, type Fields, field } from '../sdk/config.ts';
import type { Configurable } from '../sdk/parse-config.ts';
import { compilePattern } from '../sdk/pattern.ts';
import { CONSUMER_FIELDS, PRODUCER_FIELDS } from './client-overrides.ts';

const NAME_LENGTH_MAX = 200;
/** Tasks of one connector. Each task is a thread. */
const TASKS_MAX = 128;
const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter';

const common = { group: 'Common' };
const errors = { group: 'Error Handling' };

/** The settings that each connector has. */
export const COMMON_FIELDS: Fields<{
  name: string;
  'connector.class': string;
  'tasks.max': number;
  'key.converter': string;
  'value.converter': string;
  'header.converter': string;
  'config.action.reload': 'restart' | 'none';
  'errors.tolerance': 'none' | 'all';
  'errors.retry.timeout': number;
  'errors.retry.delay.max.ms': number;
  'errors.log.enable': boolean;
  'errors.log.include.messages': boolean;
  'errors.deadletterqueue.topic.name': string;
  'errors.deadletterqueue.topic.replication.factor': number;
  'errors.deadletterqueue.context.headers.enable': boolean;
}> = {
  name: field.string({ ...common, doc: 'Name of the connector.', check: checkName }),
  'connector.class': field.string({ ...common, doc: 'Name or alias of the plugin.' }),
  'tasks.max': field.int({ ...common, doc: 'Maximum number of tasks.', default: 1, min: 1, max: TASKS_MAX }),
  'key.converter': field.string({ ...common, doc: 'Converter of keys.', default: JSON_CONVERTER }),
  'value.converter': field.string({ ...common, doc: 'Converter of values.', default: JSON_CONVERTER }),
  'header.converter': field.string({
    ...common,
    doc: 'Converter of the values of headers.',
    default: 'org.apache.kafka.connect.storage.SimpleHeaderConverter',
  }),
  'config.action.reload': field.choice(['restart', 'none'], {
    ...common,
    doc: 'Whether a task that has failed or is restarting starts anew when a file with one of its secrets changes.',
    default: 'restart',
    importance: 'low',
    lenient: true,
  }),
  'errors.tolerance': field.choice(['none', 'all'], {
    ...errors,
    doc: 'With `none` a bad record fails the task. With `all` it is skipped.',
    default: 'none',
  }),
  'errors.retry.timeout': field.long({
    ...errors,
    doc: 'Time for which a converter or transform is tried again after a `RetriableError`, in ms; -1 is without end.',
    default: 0,
    min: -1,
  }),
  'errors.retry.delay.max.ms': field.int({
    ...errors,
    doc: 'Longest wait before a retry, and before a restart of the task, in ms.',
    default: 60_000,
    min: 1,
  }),
  'errors.log.enable': field.boolean({ ...errors, doc: 'Logs each bad record.', default: false }),
  'errors.log.include.messages': field.boolean({
    ...errors,
    doc: 'Also logs the start of its content.',
    default: false,
  }),
  'errors.deadletterqueue.topic.name': field.string({
    ...errors,
    doc: 'Topic for bad records.',
    default: '',
    check: checkTopic,
  }),
  'errors.deadletterqueue.topic.replication.factor': countField(
    errors.group,
    "Replicas of that topic, if the task creates it; -1 is the cluster's default.",
  ),
  'errors.deadletterqueue.context.headers.enable': field.boolean({
    ...errors,
    doc: 'Also gives the letters the headers `__connect.errors.*`, for tools of Kafka Connect.',
    default: false,
  }),
};

/** The settings that each source connector has in addition. */
export const SOURCE_FIELDS: Fields<{
  'exactly.once.support': 'requested' | 'required' | 'disabled';
  'topic.creation.groups': readonly string[];
}> &
  typeof PRODUCER_FIELDS = {
  'exactly.once.support': field.choice(['requested', 'required', 'disabled'], {
    group: 'Exactly Once Support',
    doc: '`requested` uses transactions if the connector can deliver exactly once. `required` rejects one that cannot.',
    default: 'requested',
  }),
  'topic.creation.groups': field.list({
    group: 'Topic Creation',
    doc: 'Your names for rules of new topics. The first rule that includes a topic applies, and otherwise `default`.',
    default: [],
  }),
  ...PRODUCER_FIELDS,
};

/** The settings that each sink connector has in addition. */
export const SINK_FIELDS: Fields<{
  topics: readonly string[];
  'topics.regex': string;
  'offset.flush.interval.ms': number;
}> &
  typeof CONSUMER_FIELDS = {
  topics: field.list({
    ...common,
    doc: 'Topics to read.',
    default: [],
    importance: 'high',
    check: (topics) => topics.map(checkTopic).find((problem) => problem !== undefined),
  }),
  'topics.regex': field.string({
    ...common,
    doc: 'Reads the topics whose whole name matches this RE2 pattern, instead of `topics`.',
    default: '',
    check: checkPattern,
  }),
  'offset.flush.interval.ms': field.int({ ...common, doc: 'Time between commits, in ms.', default: 1_000, min: 1 }),
  ...CONSUMER_FIELDS,
};

/** The common fields, with Kafka's other settings of every connector. */
export const COMMON_SETTINGS: Configurable<typeof COMMON_FIELDS> = {
  config: COMMON_FIELDS,
  warnings: (config) => ({
    ...idleIf(
      config['errors.log.include.messages'] && !config['errors.log.enable'],
      'errors.log.include.messages',
      'without errors.log.enable=true',
    ),
    ...idleIf(
      config['errors.deadletterqueue.context.headers.enable'] && config['errors.deadletterqueue.topic.name'] === '',
      'errors.deadletterqueue.context.headers.enable',
      'without errors.deadletterqueue.topic.name',
    ),
  }),
  foreign: {
    noBearing: [
      {
        names: ['tasks.max.enforce', 'task.class', '*.converter.converter.type'],
        why: 'The worker makes the tasks and converters.',
      },
      {
        names: ['offset.flush.*', 'transaction.boundary.interval.ms'],
        why: 'A source commits all the time, and no commit is given up.',
      },
      { names: ['confluent.license', 'confluent.topic', 'confluent.topic.*'], why: 'No plugin needs a licence.' },
    ],
    warned: [
      { names: ['*.plugin.version'], why: 'A worker has one version of each plugin.' },
      {
        names: ['transaction.boundary'],
        why: 'A transaction has one or more whole batches.',
        harmless: ['poll', 'interval'],
      },
      {
        names: ['offsets.storage.topic'],
        why: 'All offsets are in the topic of the workers. Set them with `moldau connect offsets`.',
      },
      { names: ['topic.creation.enable'], why: 'A source creates the topics that are missing.', harmless: ['true'] },
      {
        names: ['config.providers', 'config.providers.*'],
        why: 'Start the worker with `--secret-dir` or `--secret-env`.',
      },
    ],
  },
};

export type CommonSettings = ConfigOf<typeof COMMON_FIELDS>;

/** Returns a field for a number of partitions or replicas, where -1 leaves the choice to another place. */
export function countField(group: string, doc: string): ConfigField<number> {
  const check = (count: number): string | undefined => (count === 0 ? 'The value must be -1 or positive.' : undefined);
  return field.int({ group, doc, default: -1, min: -1, check });
}

/** Returns why this regular expression is invalid, or undefined if it is valid. */
export function checkPattern(pattern: string): string | undefined {
  return problemOf(() => compilePattern(pattern));
}

/** Returns why this name of a topic is invalid, or undefined if it is valid. */
export function checkTopic(name: string): string | undefined {
  return topicNameProblem(name) === undefined ? undefined : 'The name of a topic has 1 to 249 of: a-z A-Z 0-9 . _ -';
}

function checkName(name: string): string | undefined {
  if (name.length > NAME_LENGTH_MAX) return `The name may have at most ${NAME_LENGTH_MAX} characters.`;
  // No URL can have a dot alone as a segment, or half of a surrogate pair.
  return /[\p{Cc}\p{Cs}]|^\.\.?$/u.test(name) ? 'The name must not be . or .. or have control characters.' : undefined;
}
