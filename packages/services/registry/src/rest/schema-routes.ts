import { getOrCreate } from '@moldau/base';
import { contextOf, SCHEMA_TYPES, type Schema } from '@moldau/registry-client';
import { RULE_LISTS, rulesOf } from '../core/fields.ts';
import { isVisible, versionsWithGuid, versionsWithId, withoutAlias } from '../core/queries.ts';
import type { Version } from '../core/registry-state.ts';
import { hasPrefix } from '../core/subject-name.ts';
import { type Call, RawBody, type Route } from './route.ts';
import { formatVersion, shownVersion } from './shown-version.ts';

export const SCHEMA_ROUTES: readonly Route[] = [
  { method: 'GET', path: '/schemas', read: schemas },
  { method: 'GET', path: '/schemas/types', isImmutable: true, read: () => SCHEMA_TYPES },
  {
    method: 'GET',
    path: '/schemas/ids/:id',
    isImmutable: true,
    read: async (call) => {
      const version = await formatVersion(call, withId(call)[0]);
      const maxId = call.request.flag('fetchMaxId') ? call.state.highestId(contextOf(version.subject)) : undefined;
      const place = call.request.query('subject') !== undefined && {
        subject: version.subject,
        version: version.version,
      };
      return { ...place, ...contentOf(version), maxId };
    },
  },
  {
    method: 'GET',
    path: '/schemas/ids/:id/schema',
    isImmutable: true,
    read: async (call) => new RawBody((await formatVersion(call, withId(call)[0])).schema),
  },
  {
    method: 'GET',
    path: '/schemas/ids/:id/subjects',
    read: (call) => call.request.page([...new Set(usesOfId(call).map(({ subject }) => subject))]),
  },
  {
    method: 'GET',
    path: '/schemas/ids/:id/versions',
    read: (call) => call.request.page(usesOfId(call)).map(({ subject, version }) => ({ subject, version })),
  },
  {
    method: 'GET',
    path: '/schemas/guids/:guid',
    isImmutable: true,
    read: async (call) => contentOf(await formatVersion(call, withGuid(call)[0])),
  },
  {
    method: 'GET',
    path: '/schemas/guids/:guid/ids',
    read: (call) => {
      const ids = new Map(withGuid(call).map(({ subject, id }) => [contextOf(subject), id]));
      return [...ids.keys()].sort().map((context) => ({ context, id: ids.get(context) }));
    },
  },
];

function schemas(call: Call): object[] {
  const { request, state } = call;
  const { visibility } = request;
  const prefix = request.prefix('');
  const isLatestOnly = request.flag('latestOnly');
  const ruleType = request.query('ruleType');
  const hasRule = ({ ruleSet }: Version): boolean =>
    RULE_LISTS.some((list) => rulesOf(ruleSet, list).some((rule) => rule['type'] === ruleType));
  const aliases = new Map<string, string[]>();
  for (const name of request.flag('aliases') ? [...state.configs.keys()].sort() : []) {
    const subject = withoutAlias(state, name);
    if (subject !== name && hasPrefix(name, prefix)) getOrCreate(aliases, subject, () => []).push(name);
  }
  const versions = state.subjects().flatMap((subject) => {
    const visible =
      hasPrefix(subject, prefix) || aliases.has(subject)
        ? state.versions(subject).filter((each) => isVisible(each, visibility))
        : [];
    return isLatestOnly ? visible.slice(-1) : visible;
  });
  return request
    .page(ruleType ? versions.filter(hasRule) : versions)
    .map((each) => ({ ...shownVersion(call, each), aliases: aliases.get(each.subject) }));
}

function withId({ request, state }: Call): [Version, ...Version[]] {
  return versionsWithId(state, request.param('id'), request.subjectOfId);
}

function withGuid({ request, state }: Call): [Version, ...Version[]] {
  return versionsWithGuid(state, request.param('guid'));
}

function usesOfId(call: Call): Version[] {
  const { visibility } = call.request;
  return withId(call)
    .filter((each) => isVisible(each, visibility))
    .sort((left, right) =>
      left.subject === right.subject ? left.version - right.version : left.subject < right.subject ? -1 : 1,
    );
}

function contentOf({ guid, schemaType, schema, references, metadata, ruleSet }: Schema): object {
  return { guid, schemaType, schema, references, metadata, ruleSet };
}
