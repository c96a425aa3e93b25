/** Metadata and rules of a new version. */
import type { RegistryConfig, RuleSet, SchemaMetadata } from '@moldau/registry-client';
import { type Content, metadataOf, RULE_LISTS, rulesOf } from './fields.ts';

type Contract = Pick<Content, 'metadata' | 'ruleSet'>;

/**
 * Returns the contract of a new version. What a request omits comes from the previous version. The config puts defaults
 * below it and overrides above it.
 */
export function contractOf(given: Contract, previous: Contract | undefined, config: RegistryConfig): Contract {
  const metadata = [config.defaultMetadata, given.metadata ?? previous?.metadata, config.overrideMetadata];
  const ruleSets = [config.defaultRuleSet, given.ruleSet ?? previous?.ruleSet, config.overrideRuleSet];
  return {
    metadata: mergeLayers(metadata, mergeMetadata),
    ruleSet: mergeLayers(ruleSets, mergeRuleSets),
  };
}

function mergeLayers<T extends object>(
  layers: readonly (T | undefined)[],
  merge: (below: T, above: T) => T,
): T | undefined {
  const given = layers.filter((layer) => layer !== undefined);
  return given.length === 0 ? undefined : given.reduce(merge);
}

function mergeMetadata(below: SchemaMetadata, above: SchemaMetadata): SchemaMetadata {
  const all = {
    tags: { ...below.tags, ...above.tags },
    properties: { ...below.properties, ...above.properties },
    sensitive: [...(below.sensitive ?? []), ...(above.sensitive ?? [])],
  };
  return metadataOf(all, 'metadata');
}

/** Merges two rule sets. A rule replaces the one with its name. */
function mergeRuleSets(below: RuleSet, above: RuleSet): RuleSet {
  const lists = RULE_LISTS.map((list) => {
    const rules = [...rulesOf(below, list), ...rulesOf(above, list)];
    return [list, [...new Map(rules.map((rule) => [rule['name'], rule])).values()]] as const;
  });
  return { ...below, ...above, ...Object.fromEntries(lists.filter(([, rules]) => rules.length > 0)) };
}
