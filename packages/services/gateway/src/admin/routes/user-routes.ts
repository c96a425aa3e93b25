/** Users with passwords, and quotas. */
import { parseQuota, present, quotaSlip, userSlip } from '@moldau/base';
import { MoldauError, type QuotaEntity, type UserDescription } from '@moldau/client';
import { partsOf as clientParts, deleteUsers, describeUserVersions } from '@moldau/client/parts';
import type { Route } from '../../app/route.ts';
import { adminRoute } from '../admin-route.ts';
import { fromConstant } from '../constant-case.ts';
import type { Links } from '../links.ts';
import { AlterQuotasRequest, DeleteUserQuery, QuotaData, SetPasswordRequest, UserData } from '../shapes/access.ts';
import { listOf } from '../shapes/resource.ts';

const USER = '/users/{user_name}';
const ENTITY_FIELDS = [
  ['user', 'user'],
  ['client-id', 'clientId'],
  ['ip', 'ip'],
] as const;

export function userRoutes(): Route[] {
  return [
    adminRoute(
      {
        method: 'get',
        path: '/users',
        id: 'listUsers',
        summary: 'List the users that have a password',
        response: listOf(UserData),
      },
      async ({ client, call, links }) =>
        links.list(
          'User',
          (await describeUserVersions(clientParts(client), [], call)).map((user) => userData(links, user)),
        ),
    ),
    adminRoute(
      { method: 'get', path: USER, id: 'getUser', summary: 'Describe a user', response: UserData },
      async ({ client, call, links, path }) =>
        userData(
          links,
          present((await describeUserVersions(clientParts(client), [path.user_name], call))[0], 'the described user'),
        ),
    ),
    adminRoute(
      {
        method: 'put',
        path: USER,
        id: 'setPassword',
        summary: 'Create a user, or replace the password',
        body: SetPasswordRequest,
        response: UserData,
      },
      async ({ admin, call, links, path, body }) => {
        const { expected_exists: expectedExists, ...given } = body;
        const user = { ...given, expectedExists, name: path.user_name, mechanisms: body.mechanisms?.map(fromConstant) };
        return userData(links, await admin.setPassword(user, call));
      },
    ),
    adminRoute(
      {
        method: 'delete',
        path: USER,
        id: 'deleteUser',
        summary: 'Delete a user, with its Allow ACLs and team memberships',
        query: DeleteUserQuery,
      },
      ({ client, call, path: { user_name: name }, query }) =>
        deleteUsers(clientParts(client), [name], call, [{ name, version: query.expected_version ?? '' }]),
    ),
    adminRoute(
      { method: 'get', path: '/quotas', id: 'listQuotas', summary: 'List the quotas', response: listOf(QuotaData) },
      async ({ admin, call, links }) => {
        const quotas = await admin.describeQuotas({}, call);
        return links.list(
          'Quota',
          quotas.map(({ entity, values }) => ({ entity: partsOf(entity), values, problem: quotaSlip(entity) })),
        );
      },
    ),
    adminRoute(
      {
        method: 'post',
        path: '/quotas:alter',
        id: 'alterQuotas',
        summary: 'Set and remove the quotas of an entity',
        body: AlterQuotasRequest,
        subject: ({ body }) => body,
      },
      ({ admin, call, body }) =>
        admin.alterQuotas(
          [{ entity: entityOf(body.entity), values: valuesOf(body.values), expectedValues: body.expected_values }],
          {
            ...call,
            validateOnly: body.validate_only,
          },
        ),
    ),
  ];
}

function userData(
  links: Links,
  { name, credentials, version }: UserDescription & { readonly version?: string },
): UserData {
  return {
    ...links.resource('User', 'users', name),
    user_name: name,
    problem: userSlip(name),
    version,
    credentials: credentials.map(({ mechanism, iterations }) => ({
      mechanism: mechanism === 'scram-sha-256' ? 'SCRAM-SHA-256' : 'SCRAM-SHA-512',
      iterations,
    })),
  };
}

function partsOf(entity: QuotaEntity): QuotaData['entity'] {
  return ENTITY_FIELDS.flatMap(([type, field]) => {
    const name = entity[field];
    return name === undefined ? [] : [{ type, name }];
  });
}

function entityOf(parts: QuotaData['entity']): QuotaEntity {
  const names = new Map(parts.map(({ type, name }) => [type, name]));
  if (names.size < parts.length)
    throw new MoldauError('INVALID_ARGUMENT', 'the entity has a type twice: give each once');
  return Object.fromEntries(ENTITY_FIELDS.map(([type, field]) => [field, names.get(type)]));
}

/** @throws MoldauError INVALID_ARGUMENT */
function valuesOf(given: AlterQuotasRequest['values']): Record<string, number | null> {
  const entries = Object.entries(given).map(([name, text]) => {
    const value = typeof text === 'string' ? parseQuota(name, text) : text;
    if (value === null || typeof value === 'number') return [name, value] as const;
    throw new MoldauError('INVALID_ARGUMENT', `${JSON.stringify(text)} is not a value of ${name}: ${value.advice}`);
  });
  return Object.fromEntries(entries);
}
