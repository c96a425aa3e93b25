/** Transforms that decide where a record goes, and the predicates. */

import type { RE2JS } from 're2js';
import { DataError } from '../data/data-error.ts';
import { builtIn, problemOf } from '../sdk/built-in.ts';
import { type ConfigField, field } from '../sdk/config.ts';
import { compilePattern } from '../sdk/pattern.ts';
import { definePredicate, defineTransform, type PredicatePlugin, type TransformPlugin } from '../sdk/plugin.ts';
import { datePattern } from './date-pattern.ts';

const TOPIC_PATTERN: ConfigField<string> = field.string({
  doc: 'A regular expression in the syntax of RE2, for the whole name of the topic.',
  check: (text) => problemOf(() => compilePattern(text)),
});

/** No other transform of the worker changes the topic of a record. */
export const ROUTERS: readonly TransformPlugin[] = [
  defineTransform({
    ...builtIn('transforms.RegexRouter', 'Renames the topics that match a regular expression.'),
    config: {
      regex: TOPIC_PATTERN,
      replacement: field.string({ doc: `The new name. \`$1\` and \`\${name}\` stand for groups.` }),
    },
    check({ regex, replacement }) {
      const problem = problemOf(() => partsOf(replacement, compilePattern(regex)));
      return problem === undefined ? {} : { replacement: problem };
    },
    create({ regex, replacement }) {
      const rename = topicRenamer({ regex, replacement });
      return (record) => ({ ...record, topic: rename(record.topic) });
    },
  }),
  defineTransform({
    ...builtIn('transforms.TimestampRouter', 'Puts the timestamp of a record into the name of its topic.'),
    config: {
      'topic.format': field.string({ doc: 'The new name.', default: `\${topic}-\${timestamp}` }),
      'timestamp.format': field.string({
        doc: 'The date pattern of the timestamp.',
        default: 'yyyyMMdd',
        check: (text) => problemOf(() => datePattern(text)),
      }),
    },
    create(config) {
      const pattern = datePattern(config['timestamp.format']);
      return (record) => {
        const { topic, timestamp } = record;
        if (timestamp === undefined) throw new DataError('TimestampRouter needs records with a timestamp.');
        return {
          ...record,
          topic: config['topic.format'].replace(/\$\{(topic|timestamp)\}/g, (_, name) =>
            name === 'topic' ? topic : pattern.format(timestamp),
          ),
        };
      };
    },
  }),
];

export const ROUTING_TRANSFORMS: readonly TransformPlugin[] = [
  ...ROUTERS,
  defineTransform({
    ...builtIn('transforms.Filter', 'Drops records. Give it a predicate.'),
    config: {},
    create: () => () => null,
  }),
];

/** Returns a function that replaces a name which matches the expression, and keeps any other. Throws `DataError`. */
export function topicRenamer(rule: {
  readonly regex: string;
  readonly replacement: string;
}): (topic: string) => string {
  const pattern = compilePattern(rule.regex);
  const parts = partsOf(rule.replacement, pattern);
  const rename = (topic: string): string => {
    const matcher = pattern.matcher(topic);
    return matcher.matches()
      ? parts.map((part) => (typeof part === 'string' ? part : (matcher.group(part) ?? ''))).join('')
      : topic;
  };
  // Records come in runs of one topic, and the engine is slow at groups.
  let last: { readonly from: string; readonly to: string } | undefined;
  return (topic) => {
    if (last?.from !== topic) last = { from: topic, to: rename(topic) };
    return last.to;
  };
}

/** Splits a replacement into text and numbers of groups. As in Java, `$12` is group 1 and a 2 unless group 12 exists. */
function partsOf(replacement: string, pattern: RE2JS): readonly (string | number)[] {
  const groups = new Map(Object.entries(pattern.namedGroups()));
  return [...replacement.matchAll(/\\(.)|\$(\d+)|\$\{(\w+)\}|./gs)].flatMap(([text, escaped, digits, name]) => {
    if (!text.startsWith('$')) return [escaped ?? text];
    let length = digits?.length ?? 0;
    while (length > 1 && Number(digits?.slice(0, length)) > pattern.groupCount()) length--;
    const group = name === undefined ? Number(digits?.slice(0, length)) : groups.get(name);
    if (group === undefined || !(group <= pattern.groupCount()))
      throw new DataError('A $ must name a group of the regular expression.');
    return [group, digits?.slice(length) ?? ''];
  });
}

export const PREDICATES: readonly PredicatePlugin[] = [
  definePredicate({
    ...builtIn('transforms.predicates.TopicNameMatches', 'Holds if the topic matches a regular expression.'),
    config: { pattern: TOPIC_PATTERN },
    create(config) {
      const pattern = compilePattern(config.pattern);
      return ({ topic }) => pattern.testExact(topic);
    },
  }),
  definePredicate({
    ...builtIn('transforms.predicates.HasHeaderKey', 'Holds if the record has a header of this name.'),
    config: { name: field.string({ doc: 'Name of the header.' }) },
    create:
      (config) =>
      ({ headers = [] }) =>
        headers.some(({ name }) => name === config.name),
  }),
  definePredicate({
    ...builtIn('transforms.predicates.RecordIsTombstone', 'Holds if the value is null.'),
    config: {},
    create:
      () =>
      ({ value }) =>
        value === null,
  }),
];
