/** Finds versions. What is missing is a Rejection. */

import { quoted } from '@moldau/base';
import { contextOf, DEFAULT_CONTEXT, qualified, split } from '@moldau/registry-client';
import { NUMBER_MAX } from './fields.ts';
import type { RegistryState, Version } from './registry-state.ts';
import { Rejection } from './rejection.ts';

/** Which versions a request sees. */
export type Visibility = 'live' | 'all' | 'deleted';
export type VersionName = number | 'latest';

export function isVisible({ deleted }: Version, visibility: Visibility): boolean {
  return visibility === 'all' || deleted === (visibility === 'deleted');
}

export function liveVersions(state: RegistryState, subject: string): Version[] {
  return state.versions(subject).filter(({ deleted }) => !deleted);
}

/** Returns at least one version, the oldest first. */
export function versionsOf(state: RegistryState, subject: string, visibility: Visibility): Version[] {
  const all = state.versions(subject);
  const versions = all.filter((each) => isVisible(each, visibility));
  if (versions.length > 0) return versions;
  const advice =
    all.length > 0 && visibility === 'live' ? 'It is soft-deleted: deleted=true shows it.' : 'Check its name.';
  throw new Rejection('subjectNotFound', `Subject ${quoted(subject)} not found. ${advice}`);
}

/** Returns one version. `latest` is never a soft-deleted one. */
export function versionOf(state: RegistryState, subject: string, name: VersionName, visibility: Visibility): Version {
  const versions = versionsOf(state, subject, visibility);
  const found = versions.findLast(({ version, deleted }) => (name === 'latest' ? !deleted : version === name));
  if (found !== undefined) return found;
  const highest = versions.at(-1)?.version;
  throw new Rejection('versionNotFound', `Version ${name} not found. The highest of ${quoted(subject)} is ${highest}.`);
}

export function versionNameOf(text: string): VersionName {
  if (text.toLowerCase() === 'latest' || text === '-1') return 'latest';
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= NUMBER_MAX) return Number(text);
  throw new Rejection(
    'invalidVersion',
    `The version ${quoted(text)} is not valid. Use a number from 1 to ${NUMBER_MAX}, or latest.`,
  );
}

/**
 * Returns the versions that have an id, those of `subject` first. Each context has its own ids. A consumer may name its
 * subject without the context, so a context in which that subject has the id comes before the default one.
 */
export function versionsWithId(state: RegistryState, idText: string, subject: string): [Version, ...Version[]] {
  const id = /^\d+$/.test(idText) ? Number(idText) : -1;
  const { context, name } = split(subject);
  const hasSubject = (each: string): boolean =>
    state.withId(each, id).some((version) => version.subject === qualified(name, each));
  const isSettled = context !== DEFAULT_CONTEXT || name === '' || hasSubject(context);
  const found = isSettled ? context : (state.contexts().find(hasSubject) ?? context);
  const rank = (each: Version): number => Number(split(each.subject).name !== name) * 2 + Number(each.deleted);
  const [first, ...others] = state.withId(found, id).sort((left, right) => rank(left) - rank(right));
  if (first !== undefined) return [first, ...others];
  throw new Rejection(
    'schemaNotFound',
    `Schema ${quoted(idText)} not found. Check that the record was written with this registry.`,
  );
}

export function versionsWithGuid(state: RegistryState, guid: string): [Version, ...Version[]] {
  const [first, ...others] = state.withGuid(guid.toLowerCase());
  if (first !== undefined) return [first, ...others];
  throw new Rejection('schemaNotFound', `Schema ${quoted(guid)} not found. Check the guid.`);
}

/** Returns the subject that a name stands for. An alias of an alias is not followed, nor one of a whole context. */
export function withoutAlias(state: RegistryState, subject: string): string {
  const alias = state.configs.get(subject)?.alias;
  return alias && split(subject).name !== '' ? qualified(alias, contextOf(subject)) : subject;
}
