import { planSubjectDeletion, planVersionDeletion } from '../core/deletion.ts';
import { isVisible, type VersionName, versionOf, versionsOf } from '../core/queries.ts';
import type { Version } from '../core/registry-state.ts';
import { quoted, Rejection } from '../core/rejection.ts';
import { ANY_CONTEXT, hasPrefix } from '../core/subject-name.ts';
import { type Call, RawBody, type Route } from './route.ts';

const SUBJECT = '/subjects/:subject';
const VERSION = `${SUBJECT}/versions/:version`;

export const SUBJECT_ROUTES: readonly Route[] = [
  { method: 'GET', path: '/subjects', read: subjects },
  {
    method: 'POST',
    path: SUBJECT,
    read: async (call) => {
      const { request, submissions, signal } = call;
      return await formatVersion(call, await submissions.lookup(request.submission, request.visibility, signal));
    },
  },
  {
    method: 'DELETE',
    path: SUBJECT,
    right: 'AlterConfigs',
    plan: ({ request, state }) => planSubjectDeletion(state, request.subject, request.flag('permanent')),
  },
  {
    method: 'GET',
    path: `${SUBJECT}/versions`,
    read: ({ request, state }) =>
      request.page(versionsOf(state, request.subject, request.visibility)).map(({ version }) => version),
  },
  {
    method: 'POST',
    path: `${SUBJECT}/versions`,
    right: 'Create',
    plan: async (call) => {
      const { changes, result } = await call.submissions.planRegistration(call.request.submission, call.signal);
      return { changes, result: await formatVersion(call, result) };
    },
  },
  { method: 'GET', path: `${SUBJECT}/metadata`, read: (call) => formatVersion(call, latestWithMetadata(call)) },
  { method: 'GET', path: VERSION, read: (call) => formatVersion(call, requestedVersion(call)) },
  {
    method: 'DELETE',
    path: VERSION,
    right: 'AlterConfigs',
    plan: ({ request, state }) => {
      const deletion = { name: request.version, permanent: request.flag('permanent'), nowMs: Date.now() };
      return planVersionDeletion(state, request.subject, deletion);
    },
  },
  {
    method: 'GET',
    path: `${VERSION}/schema`,
    read: async (call) => new RawBody((await formatVersion(call, requestedVersion(call))).schema),
  },
  { method: 'GET', path: `${VERSION}/referencedby`, read: referrers },
  { method: 'POST', path: `/compatibility${SUBJECT}/versions`, read: (call) => compatibility(call, undefined) },
  { method: 'POST', path: `/compatibility${VERSION}`, read: (call) => compatibility(call, call.request.version) },
];

export function formatVersion({ request, submissions, signal }: Call, version: Version): Promise<Version> {
  return submissions.formatted(version, request.query('format'), signal);
}

function subjects({ request, state }: Call): string[] {
  const { visibility } = request;
  const prefix = request.prefix(ANY_CONTEXT);
  const isListed = (subject: string): boolean =>
    visibility === 'all' || state.versions(subject).every(({ deleted }) => deleted) === (visibility === 'deleted');
  return request.page(state.subjects().filter((subject) => hasPrefix(subject, prefix) && isListed(subject)));
}

function requestedVersion({ request, state }: Call): Version {
  return versionOf(state, request.subject, request.version, request.visibility);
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

function referrers({ request, state }: Call): number[] {
  const found = state.referrersOf(versionOf(state, request.subject, request.version, 'all'));
  const ids = new Set(found.filter((each) => isVisible(each, request.visibility)).map(({ id }) => id));
  return request.page([...ids].sort((left, right) => left - right));
}

async function compatibility({ request, submissions, signal }: Call, name: VersionName | undefined): Promise<object> {
  const messages = await submissions.incompatibilities(request.submission, name, signal);
  return { is_compatible: messages.length === 0, ...(request.flag('verbose') && { messages }) };
}
