/** The rules `topic.creation.GROUP.*` for the topics that a source creates (KIP-158). */
import { nearestName, shortened } from '@moldau/base';
import type { NewTopicSpec } from '@moldau/client';
import { isManagedConfig, TOPIC_CONFIGS } from '@moldau/settings';
import { idleIf } from '../sdk/built-in.ts';
import { type ConfigField, field, type RawConfig } from '../sdk/config.ts';
import { type Configurable, configOf } from '../sdk/parse-config.ts';
import { compilePattern } from '../sdk/pattern.ts';
import type { ConfigPart } from '../sdk/review-config.ts';
import { checkPattern, countField } from './connector-settings.ts';

/** Unknown settings of a rule that get a suggestion. */
const SUGGESTIONS_MAX = 3;

/** Returns the settings of one rule, without their prefix. All other names below it are settings of the topic. */
function ruleFields(name: string): {
  include: ConfigField<readonly string[]>;
  exclude: ConfigField<readonly string[]>;
  partitions: ConfigField<number>;
  'replication.factor': ConfigField<number>;
} {
  const group = `Topic Creation: ${name}`;
  const check = (patterns: readonly string[]): string | undefined => patterns.map(checkPattern).find(Boolean);
  const otherwise = "-1 is the value of the rule `default`, and there the cluster's.";
  return {
    include: field.list({ group, doc: 'Patterns of the topics of this rule.', default: [], check }),
    exclude: field.list({ group, doc: 'Patterns of topics to leave out.', default: [], check }),
    partitions: countField(group, `Number of partitions; ${otherwise}`),
    'replication.factor': countField(group, `Number of replicas; ${otherwise}`),
  };
}

/** Returns the part of a configuration that a rule is. */
export function rulePart(name: string): ConfigPart {
  const others = field.family(field.string({ doc: 'A setting of the topic.', default: '' }));
  const config = { '*': others, ...ruleFields(name) };
  const known = new Set([...Object.keys(ruleFields(name)), ...TOPIC_CONFIGS.map((each) => each.name)]);
  const suggested = [...known].filter((each) => !isManagedConfig(each));
  // The cluster may be another Kafka, so it has the last word.
  const doubt = ({ name: setting }: { readonly name: string }, index: number): [string, string] => {
    const near = index < SUGGESTIONS_MAX ? nearestName(shortened(setting), suggested) : undefined;
    return [setting, `Moldau's topics have no such setting.${near ? ` Did you mean ${near}?` : ''}`];
  };
  const isDefault = name === 'default';
  const ofDefault = 'in the rule default, which has all other topics';
  const plugin: Configurable<typeof config> = {
    config,
    warnings: ({ include, exclude, '*': all }) => ({
      ...Object.fromEntries(all.filter((each) => !known.has(each.name)).map(doubt)),
      ...idleIf(isDefault && include.some((pattern) => pattern !== '.*'), 'include', ofDefault),
      ...idleIf(isDefault && exclude.length > 0, 'exclude', ofDefault),
      ...(!isDefault && include.length === 0 && { include: 'The list is empty, so the rule applies to no topic.' }),
    }),
  };
  return { plugin, prefix: `topic.creation.${name}.` };
}

/** Returns how to create a topic. */
export function topicSpec(config: RawConfig, groups: readonly string[], name: string): NewTopicSpec {
  const ruleOf = (group: string) => configOf({ config: ruleFields(group) }, config, `topic.creation.${group}.`);
  const matches = (pattern: string): boolean => compilePattern(pattern).matches(name);
  const group =
    groups.find((each) => ruleOf(each).include.some(matches) && !ruleOf(each).exclude.some(matches)) ?? 'default';
  const count = (setting: 'partitions' | 'replication.factor'): number | undefined =>
    [ruleOf(group)[setting], ruleOf('default')[setting]].find((value) => value > 0);
  const prefix = `topic.creation.${group}.`;
  const configs = Object.entries(config)
    .filter(([setting]) => setting.startsWith(prefix))
    .map(([setting, value]): [string, string] => [setting.slice(prefix.length), value])
    .filter(([setting]) => !Object.hasOwn(ruleFields(group), setting));
  return {
    name,
    partitions: count('partitions'),
    replicationFactor: count('replication.factor'),
    configs: Object.fromEntries(configs),
  };
}
