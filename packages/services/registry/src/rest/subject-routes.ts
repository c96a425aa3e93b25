import { quoted } from '@moldau/base';
import { planSubjectDeletion, planVersionDeletion } from '../core/deletion.ts';
import { flagOf } from '../core/fields.ts';
import { isVisible, type VersionName, type Visibility, versionOf, versionsOf } from '../core/queries.ts';
import type { Version } from '../core/registry-state.ts';
import { orRejection, Rejection } from '../core/rejection.ts';
import { ANY_CONTEXT, hasPrefix } from '../core/subject-name.ts';
import { NO_TAGS } from './api-request.ts';
import { checkId, checkVersions } from './expected-state.ts';
import { type Call, missingRoute, RawBody, type Route } from './route.ts';
import { formatVersion } from './shown-version.ts';

const SUBJECT = '/subjects/:subject';
const VERSION = `${SUBJECT}/versions/:version`;

export const SUBJECT_ROUTES: readonly Route[] = [
  { method: 'GET', path: '/subjects', read: subjects },
  {
    method: 'POST',
    path: SUBJECT,
    read: async (call) => {
      const { request, submissions, signal } = call;
      const { submission, visibility } = request;
      const lookup = (subject: string) => submissions.lookup({ ...submission, subject }, visibility, signal);
      return await formatVersion(call, await inAnyContext(call, lookup));
    },
  },
  {
    method: 'DELETE',
    path: SUBJECT,
    right: 'AlterConfigs',
    plan: (call) => {
      const plan = planSubjectDeletion(call.state, call.request.subject, call.request.flag('permanent'));
      checkVersions(call);
      return plan;
    },
  },
  { method: 'GET', path: `${SUBJECT}/versions`, read: versionNumbers },
  {
    method: 'POST',
    path: `${SUBJECT}/versions`,
    right: 'Create',
    plan: async (call) => {
      const { changes, result } = await call.submissions.planRegistration(call.request.submission, call.signal);
      checkVersions(call, { isRepeated: changes.length === 0 });
      return { changes, result: await formatVersion(call, result) };
    },
  },
  { method: 'GET', path: `${SUBJECT}/metadata`, read: (call) => formatVersion(call, latestWithMetadata(call)) },
  { method: 'GET', path: VERSION, read: async (call) => formatVersion(call, await requestedVersion(call)) },
  {
    method: 'DELETE',
    path: VERSION,
    right: 'AlterConfigs',
    plan: (call) => {
      const { request, state } = call;
      const deletion = { name: request.version, permanent: request.flag('permanent'), nowMs: Date.now() };
      const plan = planVersionDeletion(state, request.subject, deletion);
      checkId(call, plan.result);
      return plan;
    },
  },
  {
    method: 'GET',
    path: `${VERSION}/schema`,
    read: async (call) => new RawBody((await formatVersion(call, await requestedVersion(call))).schema),
  },
  { method: 'GET', path: `${VERSION}/referencedby`, read: referrers },
  missingRoute('POST', `${VERSION}/tags`, NO_TAGS),
  { method: 'POST', path: `/compatibility${SUBJECT}/versions`, read: (call) => compatibility(call, undefined) },
  { method: 'POST', path: `/compatibility${VERSION}`, read: (call) => compatibility(call, call.request.version) },
];

function subjects({ request, state }: Call): string[] {
  const { visibility } = request;
  const prefix = request.prefix(ANY_CONTEXT);
  const isListed = (subject: string): boolean =>
    visibility === 'all' || state.versions(subject).every(({ deleted }) => deleted) === (visibility === 'deleted');
  const listed = request.page(state.subjects().filter((subject) => hasPrefix(subject, prefix) && isListed(subject)));
  for (const subject of listed) request.warnOfSlip(subject);
  return listed;
}

function versionNumbers({ request, state }: Call): number[] {
  const { subject, visibility } = request;
  const isSigned = request.flag('deletedAsNegative');
  const versions = request.page(versionsOf(state, subject, isSigned ? 'all' : visibility));
  return versions.map(({ version, deleted }) => (isSigned && deleted ? -version : version));
}

function requestedVersion(call: Call, visibility: Visibility = call.request.visibility): Promise<Version> {
  return inAnyContext(call, (subject) => versionOf(call.state, subject, call.request.version, visibility));
}

/** Finds a version in the subject of the request. If that names no context and lacks it, the other contexts are searched. */
async function inAnyContext(
  { request, state }: Call,
  find: (subject: string) => Version | Promise<Version>,
): Promise<Version> {
  const searches = flagOf(request.query('searchContexts') || true, 'searchContexts');
  const attempt = (subject: string) =>
    orRejection(['subjectNotFound', 'versionNotFound', 'schemaNotFound', 'invalidSchema'], () => find(subject));
  const own = await attempt(request.subject);
  if (!(own instanceof Rejection)) return own;
  for (const subject of searches ? state.namesakesOf(request.subject) : []) {
    const other = await attempt(subject);
    if (!(other instanceof Rejection)) return other;
  }
  throw own;
}

function latestWithMetadata({ request, state }: Call): Version {
  const values = request.queries('value');
  const found = versionsOf(state, request.subject, request.visibility).findLast(({ metadata }) =>
    request.queries('key').every((key, index) => metadata?.properties?.[key] === (values[index] ?? '')),
  );
  if (found !== undefined) return found;
  const message = `No version of ${quoted(request.subject)} has this metadata. Check the parameters key and value.`;
  throw new Rejection('schemaNotFound', message);
}

async function referrers(call: Call): Promise<number[]> {
  const { request, state } = call;
  const { visibility } = request;
  const found = state.referrersOf(await requestedVersion(call, 'all'));
  const ids = new Set(found.filter((each) => isVisible(each, visibility)).map(({ id }) => id));
  return request.page([...ids].sort((left, right) => left - right));
}

async function compatibility({ request, submissions, signal }: Call, name: VersionName | undefined): Promise<object> {
  const check = () => submissions.incompatibilities(request.submission, name, signal);
  if (!request.flag('verbose')) return { is_compatible: (await check()).length === 0 };
  const found = await orRejection(['invalidSchema'], check);
  const messages = found instanceof Rejection ? [found.message] : found;
  return { is_compatible: messages.length === 0, messages };
}
