/** Metadata and rules of a new version. */
import { isDeepStrictEqual } from 'node:util';
import { quoted } from '@moldau/base';
import type { RegistryConfig, RuleSet, SchemaMetadata } from '@moldau/registry-client';
import { type Content, metadataOf, RULE_LISTS, rulesOf } from './fields.ts';
import { guidOf } from './guid.ts';
import type { Version } from './registry-state.ts';

/** The property with the number of its version. It gives a schema that returns an id of its own. */
const VERSION = 'confluent:version';
const RESERVED = 'confluent:reserved';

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

/** Returns the metadata with the number of its version, if it has one or `isWanted`. */
export function numberedMetadata(
  { metadata }: Contract,
  version: number,
  isWanted: boolean,
): SchemaMetadata | undefined {
  if (!isWanted && metadata?.properties?.[VERSION] === undefined) return metadata;
  return mergeMetadata(metadata ?? {}, { properties: { [VERSION]: String(version) } });
}

/**
 * Whether a version has the contract of a request. A serializer knows nothing of metadata and rules, so those count only if
 * the request has them. A number above that of the version asks for a new one.
 */
export function fitsContract(
  version: Version,
  { content, completed }: { readonly content: Contract; readonly completed: Contract },
): boolean {
  const fits = (has: typeof hasRules): boolean => has(version, content) || has(version, completed);
  return (
    (numberOf(content) ?? 0) <= (numberOf(version) ?? version.version) &&
    (content.metadata === undefined || fits(hasMetadata)) &&
    (content.ruleSet === undefined || fits(hasRules))
  );
}

/** Whether a version that fits a request goes before others that do. Confluent's registry prefers the exact contract. */
export function isPreferred(version: Version, given: Contract): boolean {
  if (numberOf(given) !== undefined) return numberOf(given) === (numberOf(version) ?? version.version);
  return (
    numberOf(version) === undefined && (!version.isForeign || (hasMetadata(version, given) && hasRules(version, given)))
  );
}

/** Returns a sentence if the version has encrypted properties. */
export function withheldMetadata({ encrypted }: Version): string[] {
  if (encrypted === undefined) return [];
  const names = quoted(Object.keys(encrypted).join(', '));
  return [
    `The properties ${names} are encrypted, so they are neither served nor inherited. Start the registry with MOLDAU_REGISTRY_ENCODER_SECRET, or register their values again.`,
  ];
}

/** Returns the names that no field may have under `validateFields`. */
export function reservedNames(contract: Contract | undefined): Set<string> {
  return new Set(contract?.metadata?.properties?.[RESERVED]?.split(',').flatMap((name) => name.trim() || []));
}

/** Returns a sentence for each reserved name that the new version has `used` for a field, or no longer reserves. */
export function reservationProblems({
  next,
  previous,
  used,
}: {
  readonly next: Contract;
  readonly previous: Contract | undefined;
  readonly used: readonly string[];
}): string[] {
  const kept = reservedNames(next);
  const dropped = [...reservedNames(previous)].filter((name) => !kept.has(name));
  return [
    ...used.map((name) => `The field ${quoted(name)} has a name of ${RESERVED}.`),
    ...dropped.map((name) => `The name ${quoted(name)} must stay in ${RESERVED}.`),
  ];
}

function numberOf({ metadata }: Contract): number | undefined {
  return Number(metadata?.properties?.[VERSION]) || undefined;
}

function hasMetadata(version: Version, { metadata }: Contract): boolean {
  // The guid was computed before the encryption.
  if (version.encrypted !== undefined && guidOf({ ...version, metadata }) === version.guid) return true;
  const unnumbered = (each: SchemaMetadata | undefined) => ({
    ...each,
    properties: { ...each?.properties, [VERSION]: '' },
  });
  return isDeepStrictEqual(unnumbered(version.metadata), unnumbered(metadata));
}

/** Confluent's registry stores a rule with the defaults of its kind and mode. */
function hasRules(version: Version, given: Contract): boolean {
  const filled = ({ ruleSet }: Contract) => [
    ruleSet?.['enableAt'],
    RULE_LISTS.map((list) => rulesOf(ruleSet, list).map((rule) => ({ kind: 'TRANSFORM', mode: 'WRITEREAD', ...rule }))),
  ];
  return isDeepStrictEqual(filled(version), filled(given));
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
