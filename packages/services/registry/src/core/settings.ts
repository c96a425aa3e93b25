/** Config and mode. A subject inherits from its context, and a context from the global scope. */
import { isDeepStrictEqual } from 'node:util';
import { quoted } from '@moldau/base';
import type { CompatibilityLevel, Mode, RegistryConfig } from '@moldau/registry-client';
import { contextOf, qualified, split } from '@moldau/registry-client';
import { checkRuleSet } from './fields.ts';
import { liveVersions } from './queries.ts';
import type { Change, Plan, RegistryState } from './registry-state.ts';
import { Rejection } from './rejection.ts';
import { checkScope, GLOBAL_SCOPE, isInScope } from './subject-name.ts';

export type EffectiveConfig = RegistryConfig & { readonly compatibilityLevel: CompatibilityLevel };

/** Returns the config that applies to a scope. */
export function effectiveConfig(state: RegistryState, scope: string): EffectiveConfig {
  const configs = scopesOf(scope).flatMap((each) => state.configs.get(each) ?? []);
  const config: RegistryConfig =
    state.configInheritance === 'nearest' ? (configs[0] ?? {}) : Object.assign({}, ...configs.toReversed());
  const { compatibilityLevel = state.defaultCompatibility } = config;
  return { ...config, alias: state.configs.get(scope)?.alias, compatibilityLevel };
}

/** Returns the policy of a config; undefined for an unknown one, which counts as STRICT. */
export function policyOf({ compatibilityPolicy = 'STRICT' }: RegistryConfig): 'STRICT' | 'LENIENT' | undefined {
  return (['STRICT', 'LENIENT'] as const).find((each) => each === compatibilityPolicy.toUpperCase());
}

/** Returns a sentence for each setting that is stored without an effect. */
export function configWarnings(config: RegistryConfig): string[] {
  return [
    policyOf(config) === undefined && 'The compatibilityPolicy counts as STRICT. Use STRICT or LENIENT.',
    Reflect.get(config, 'validateRules') === true &&
      'validateRules has no effect: only clients check the expressions of rules.',
    'aliasForDeks' in config && 'aliasForDeks has no effect: this registry keeps no encryption keys.',
  ].filter((each) => each !== false);
}

/** The mode of the nearest scope, unless an outer one has READONLY_OVERRIDE. */
export function effectiveMode(state: RegistryState, scope: string): Mode {
  const modes = scopesOf(scope).flatMap((each) => state.modes.get(each) ?? []);
  return modes.includes('READONLY_OVERRIDE') ? 'READONLY_OVERRIDE' : (modes[0] ?? 'READWRITE');
}

/**
 * Returns the config that the API shows. With `inherits: false` the scope must have its own config. The default context
 * always has one. Confluent's clients expect a level in each config.
 * @throws Rejection
 */
export function shownConfig(
  state: RegistryState,
  scope: string,
  inherits: boolean,
): RegistryConfig & { readonly isLevelInherited?: true } {
  if (inherits || scope === '') return effectiveConfig(state, scope);
  const own = state.configs.get(scope);
  if (own?.compatibilityLevel !== undefined) return own;
  if (own !== undefined)
    return { ...own, compatibilityLevel: effectiveConfig(state, scope).compatibilityLevel, isLevelInherited: true };
  const message = `Subject ${quoted(scope)} has no config of its own. defaultToGlobal=true shows the one that applies.`;
  throw new Rejection('configNotFound', message);
}

/** Returns the mode that the API shows, by the rules of {@link shownConfig}. @throws Rejection */
export function shownMode(state: RegistryState, scope: string, inherits: boolean): Mode {
  if (inherits || scope === '') return effectiveMode(state, scope);
  const own = state.modes.get(scope);
  if (own !== undefined) return own;
  const message = `Subject ${quoted(scope)} has no mode of its own. defaultToGlobal=true shows the one that applies.`;
  throw new Rejection('modeNotFound', message);
}

/** @throws Rejection */
export function checkWritable(state: RegistryState, scope: string): void {
  const mode = effectiveMode(state, scope);
  if (mode !== 'READONLY' && mode !== 'READONLY_OVERRIDE') return;
  throw new Rejection('operationNotPermitted', `${nameOf(scope)} is in read-only mode. Set the mode READWRITE first.`);
}

/** Sets the given settings, removes those in `removed`, and keeps the others. @throws Rejection */
export function planConfig(
  state: RegistryState,
  scope: string,
  { given, removed }: { readonly given: RegistryConfig; readonly removed: readonly string[] },
): Plan<undefined> {
  checkScope(scope);
  checkWritable(state, scope);
  for (const name of ['defaultRuleSet', 'overrideRuleSet'] as const) checkRuleSet(given[name], name);
  if (given.alias && split(scope).name === '')
    throw new Rejection('invalidSubject', 'Only a subject can be an alias. Send the setting to /config/SUBJECT.');
  const old = state.configs.get(scope) ?? {};
  const kept = Object.entries(old).filter(([name]) => !removed.includes(name));
  const config = { ...Object.fromEntries(kept), ...given };
  const value = Object.keys(config).length === 0 ? undefined : config;
  return { changes: isDeepStrictEqual(old, config) ? [] : [{ kind: 'config', scope, value }], result: undefined };
}

/** Plans to remove the config of a scope. The result is the previous config. @throws Rejection */
export function planConfigRemoval(state: RegistryState, scope: string): Plan<RegistryConfig> {
  const own = state.configs.get(scope);
  if (own === undefined && scope !== '') throw nothingToRemove(scope, 'config');
  checkWritable(state, scope);
  const changes: Change[] = own === undefined ? [] : [{ kind: 'config', scope, value: undefined }];
  return { changes, result: shownConfig(state, scope, false) };
}

/** @throws Rejection */
export function planMode(
  state: RegistryState,
  scope: string,
  { mode, force }: { readonly mode: Mode; readonly force: boolean },
): Plan<undefined> {
  checkScope(scope);
  if (mode === 'IMPORT' && !force && effectiveMode(state, scope) !== 'IMPORT') {
    if (state.subjects().some((subject) => isInScope(subject, scope) && liveVersions(state, subject).length > 0))
      throw new Rejection(
        'operationNotPermitted',
        `${nameOf(scope)} has schemas, so imported ids may collide with theirs. Delete them, or use force.`,
      );
  }
  return { changes: state.modes.get(scope) === mode ? [] : [{ kind: 'mode', scope, value: mode }], result: undefined };
}

/**
 * Plans to remove a mode, with `recursive` also those of a context's subjects. The result is the previous mode.
 * @throws Rejection
 */
export function planModeRemoval(state: RegistryState, scope: string, recursive: boolean): Plan<Mode> {
  const scopes = [...state.modes.keys()].filter((each) => each === scope || (recursive && isInScope(each, scope)));
  if (scopes.length === 0 && scope !== '') throw nothingToRemove(scope, 'mode');
  return {
    changes: scopes.map((each) => ({ kind: 'mode', scope: each, value: undefined })),
    result: state.modes.get(scope) ?? effectiveMode(state, scope),
  };
}

/** Returns a scope and those around it, the nearest first. */
function scopesOf(scope: string): string[] {
  return [...new Set([scope, qualified('', contextOf(scope)), GLOBAL_SCOPE])];
}

function nameOf(scope: string): string {
  return scope === '' ? 'The registry' : `Subject ${quoted(scope)}`;
}

function nothingToRemove(scope: string, what: string): Rejection {
  return new Rejection('subjectNotFound', `Subject ${quoted(scope)} has no ${what} of its own. Check its name.`);
}
