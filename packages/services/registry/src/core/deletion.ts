/** A soft delete hides versions, and their ids still resolve. A permanent delete removes what is soft-deleted. */
import { present, quoted } from '@moldau/base';
import { contextOf, DEFAULT_CONTEXT } from '@moldau/registry-client';
import { type VersionName, versionOf, versionsOf } from './queries.ts';
import type { Change, Plan, RegistryState, Version } from './registry-state.ts';
import { Rejection } from './rejection.ts';
import { checkWritable } from './settings.ts';

/** Plans to delete a subject. The result is the deleted versions. @throws Rejection */
export function planSubjectDeletion(state: RegistryState, subject: string, permanent: boolean): Plan<number[]> {
  const all = versionsOf(state, subject, 'all');
  const live = all.filter(({ deleted }) => !deleted);
  if (permanent && live.length > 0)
    throw new Rejection('subjectNotSoftDeleted', `Subject ${quoted(subject)} is not soft-deleted. ${SOFT_FIRST}`);
  if (!permanent && live.length === 0)
    throw new Rejection('subjectSoftDeleted', `Subject ${quoted(subject)} is soft-deleted already. ${PERMANENT_NEXT}`);
  checkWritable(state, subject);
  const versions = permanent ? all : live;
  checkUnreferenced(state, versions, permanent);
  // A soft delete replaces the earlier record of its key, so it must cover the versions that were deleted before.
  const changes: Change[] = permanent
    ? removals(state, subject, versions)
    : [{ kind: 'delete-subject', subject, value: present(all.at(-1), 'a version').version }];
  return { changes, result: versions.map(({ version }) => version) };
}

/** Plans to delete a version. The result is the deleted version. @throws Rejection */
export function planVersionDeletion(
  state: RegistryState,
  subject: string,
  { name, permanent, nowMs }: { readonly name: VersionName; readonly permanent: boolean; readonly nowMs: number },
): Plan<number> {
  const found = versionOf(state, subject, name, name === 'latest' && !permanent ? 'live' : 'all');
  const { version } = found;
  if (permanent && !found.deleted)
    throw new Rejection('versionNotSoftDeleted', `${nameOf(found)} is not soft-deleted. ${SOFT_FIRST}`);
  if (!permanent && found.deleted)
    throw new Rejection('versionSoftDeleted', `${nameOf(found)} is soft-deleted already. ${PERMANENT_NEXT}`);
  checkWritable(state, subject);
  checkUnreferenced(state, [found], permanent);
  const hidden: Change = { kind: 'version', subject, version, value: { ...found, deleted: true, ts: nowMs } };
  return { changes: permanent ? removals(state, subject, [found]) : [hidden], result: version };
}

/** @throws Rejection */
export function planContextDeletion(state: RegistryState, context: string): Plan<undefined> {
  if (context === DEFAULT_CONTEXT) throw new Rejection('operationNotPermitted', 'The default context always exists.');
  if (state.subjects().some((subject) => contextOf(subject) === context))
    throw new Rejection(
      'contextNotEmpty',
      `The context ${quoted(context)} has subjects. Delete them permanently first.`,
    );
  if (!state.hasContextRecord(context))
    throw new Rejection('subjectNotFound', `Context ${quoted(context)} not found. Check its name.`);
  return { changes: [{ kind: 'context', context, value: undefined }], result: undefined };
}

const SOFT_FIRST = 'Delete it without permanent first.';
const PERMANENT_NEXT = 'A permanent delete removes it.';

/**
 * Returns the changes of a permanent delete. The ids stay reserved, because records in topics may still carry them. The
 * settings of a subject go with its last version.
 */
function removals(state: RegistryState, subject: string, versions: readonly Version[]): Change[] {
  const context = contextOf(subject);
  const changes: Change[] = [
    { kind: 'highest-id', context, value: state.highestId(context) },
    ...versions.map(({ version }): Change => ({ kind: 'version', subject, version, value: undefined })),
  ];
  if (versions.length < state.versions(subject).length) return changes;
  changes.push({ kind: 'delete-subject', subject, value: undefined });
  if (state.configs.has(subject)) changes.push({ kind: 'config', scope: subject, value: undefined });
  if (state.modes.has(subject)) changes.push({ kind: 'mode', scope: subject, value: undefined });
  for (const [key, association] of state.associations)
    if (association['subject'] === subject) changes.push({ kind: 'association', key, value: undefined });
  return changes;
}

/**
 * Checks that nothing references the versions. For a permanent delete soft-deleted referrers count: their ids resolve.
 */
function checkUnreferenced(state: RegistryState, versions: readonly Version[], permanent: boolean): void {
  const leaving = new Set(versions);
  for (const version of versions) {
    const referrer = state.referrersOf(version).find((each) => !leaving.has(each) && (permanent || !each.deleted));
    if (referrer === undefined) continue;
    const advice = referrer.deleted ? 'Delete that one permanently first.' : 'Delete that one first.';
    const message = `${nameOf(version)} is referenced by version ${referrer.version} of ${quoted(referrer.subject)}. ${advice}`;
    throw new Rejection('referenceExists', message);
  }
}

function nameOf({ subject, version }: Version): string {
  return `Version ${version} of ${quoted(subject)}`;
}
