/** A scope is what can have settings: a subject, a context (`:.shop:`), or the default context (``). */
import { quoted } from '@moldau/base';
import { contextOf, split } from '@moldau/registry-client';
import { Rejection } from './rejection.ts';

/** The scope whose settings apply to all contexts. */
export const GLOBAL_SCOPE = ':.__GLOBAL:';
/** As the start of a prefix: any context. */
export const ANY_CONTEXT = ':*:';
/** A topic and the full name of a record, several times. */
const SUBJECT_LENGTH_MAX = 1_024;

export function isInScope(subject: string, scope: string): boolean {
  const { context, name } = split(scope);
  return scope === GLOBAL_SCOPE || (name === '' ? contextOf(subject) === context : subject === scope);
}

export function hasPrefix(subject: string, prefix: string): boolean {
  const { context, name } = split(subject);
  if (prefix.startsWith(ANY_CONTEXT)) return name.startsWith(prefix.slice(ANY_CONTEXT.length));
  const wanted = split(prefix);
  return context === wanted.context && name.startsWith(wanted.name);
}

/** Checks a scope that is about to be stored. @throws Rejection */
export function checkScope(scope: string): void {
  if (scope.length <= SUBJECT_LENGTH_MAX && !/[\p{Cc}\p{Cs}]/u.test(scope) && !scope.startsWith(ANY_CONTEXT)) return;
  throw new Rejection(
    'invalidSubject',
    `The subject ${quoted(scope)} is not valid. Use at most ${SUBJECT_LENGTH_MAX} characters, no control characters, and no ${ANY_CONTEXT} at the start.`,
  );
}

/** Checks a subject that is about to get a version. @throws Rejection */
export function checkSubject(subject: string): void {
  checkScope(subject);
  if (split(subject).name !== '' && !subject.startsWith(GLOBAL_SCOPE)) return;
  throw new Rejection(
    'invalidSubject',
    `${quoted(subject)} can have only settings. Name a subject: :.CONTEXT:SUBJECT.`,
  );
}
