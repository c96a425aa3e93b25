/** The serializers of Confluent 8.3 ask which subject a topic has. They get what Confluent's registry has stored. */
import type { Fields } from '../core/fields.ts';
import { type Call, missingRoute, type Route } from './route.ts';

const ANY = '-';
const BY_ID = '/associations/resources/:resourceId';
const READ_ONLY = 'This registry does not change associations. Make TOPIC-value an alias of the subject instead.';

export const ASSOCIATION_ROUTES: readonly Route[] = [
  {
    method: 'GET',
    path: '/associations/subjects/:subject',
    read: (call) => matching(call, { subject: call.request.subject }),
  },
  { method: 'GET', path: '/associations/resources/:resourceNamespace/:resourceName', read: (call) => matching(call) },
  { method: 'GET', path: BY_ID, read: (call) => matching(call) },
  missingRoute('POST', '/associations', READ_ONLY),
  missingRoute('PUT', BY_ID, READ_ONLY),
  missingRoute('DELETE', BY_ID, READ_ONLY),
];

function matching({ request, state }: Call, more: Fields = {}): Fields[] {
  const types: readonly unknown[] = request.queries('associationType');
  const wanted = Object.entries({
    ...more,
    resourceId: request.param('resourceId'),
    resourceName: request.param('resourceName'),
    resourceNamespace: request.param('resourceNamespace'),
    resourceType: request.query('resourceType') || 'topic',
    lifecycle: request.query('lifecycle'),
  }).filter(([, value]) => value && value !== ANY);
  const fits = (each: Fields): boolean =>
    wanted.every(([name, value]) => each[name] === value) &&
    (types.length === 0 || types.includes(each['associationType']));
  return request.page([...state.associations.values()].filter(fits));
}
