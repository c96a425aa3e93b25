/** The parameters by which a change names the state that it was planned on. A request without them is not checked. */
import { conflictText, quoted } from '@moldau/base';
import { Rejection } from '../core/rejection.ts';
import type { Call } from './route.ts';

/**
 * Checks `expected_versions`: the live versions of the subject with commas between them, or `none`. A repeated request
 * finds its own version, which is no conflict.
 *
 * @throws Rejection
 */
export function checkVersions(
  { request, state }: Call,
  { isRepeated = false }: { readonly isRepeated?: boolean } = {},
): void {
  const { subject } = request;
  const expected = request.query('expected_versions');
  if (expected === undefined || isRepeated) return;
  const live = state.versions(subject).flatMap(({ version, deleted }) => (deleted ? [] : version));
  const now = live.length === 0 ? 'no version' : `the version${live.length > 1 ? 's' : ''} ${live.join(', ')}`;
  check(expected, live.join() || 'none', conflictText(`Subject ${quoted(subject)}`, `it has ${now} now`));
}

/** Checks `expected_id`: the id of the schema of a version. @throws Rejection */
export function checkId({ request, state }: Call, version: number): void {
  const id = state.version({ subject: request.subject, version })?.id;
  check(
    request.query('expected_id'),
    String(id),
    conflictText(`Version ${version}`, `it has another schema now, with the id ${id}`),
  );
}

/**
 * Checks `expected_value`: the compatibility level or the mode that a change replaces, or `none` if the subject has none
 * of its own. A repeated request finds the `wanted` value, which is no conflict.
 *
 * @throws Rejection
 */
export function checkValue(
  { request }: Call,
  { now, wanted }: { readonly now: string | undefined; readonly wanted: string | undefined },
): void {
  const expected = request.query('expected_value');
  if (now !== wanted)
    check(expected, now ?? 'none', conflictText('The setting', `it is ${now ?? 'that of the registry'} now`));
}

function check(expected: string | undefined, actual: string, message: string): void {
  if (expected !== undefined && expected !== actual) throw new Rejection('conflict', message);
}
