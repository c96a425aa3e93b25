import { errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import { alterUserScramCredentials, describeUserScramCredentials } from '@moldau/kafka-protocol';
import {
  ApiService,
  type RemoveScramCredentialRecord,
  type ScramMechanism,
  type ScramOutcome,
  type ScramUpsertion,
} from '@moldau/proto';
import { inRequests, type KafkaCall, type KafkaCallContext, kafkaCall, throwRejection } from './kafka-call.ts';
import { outcomeOf } from './topic-calls.ts';

type Change = ScramUpsertion | RemoveScramCredentialRecord;

/** The names by the numbers that the Kafka protocol has for them. */
const MECHANISMS: readonly ScramMechanism[] = ['unspecified', 'sha-256', 'sha-512'];
const DUPLICATE_RESOURCE = errorNumber('DUPLICATE_RESOURCE');

export const USER_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.describeScramCredentials, async ({ users }, { ask }) => {
    const wanted = users.length === 0 ? null : users.map((name) => ({ name }));
    const { errorCode, errorMessage, results } = await ask(describeUserScramCredentials, () => ({ users: wanted }));
    throwRejection(errorCode, errorMessage);
    return {
      declared: undefined,
      users: results.map((result) => ({
        user: result.user,
        outcome: outcomeOf(result),
        credentials: result.credentialInfos.map(({ mechanism, iterations }) => {
          return {
            mechanism: MECHANISMS[mechanism] ?? 'unspecified',
            iterations,
            salt: undefined,
            declaredBy: undefined,
          };
        }),
      })),
    };
  }),

  kafkaCall(ApiService.exportUsers, async ({ knownDigest }, { ask }) => {
    const request = { users: null, isExport: true, knownDigest };
    const { errorCode, errorMessage, digest, exported } = await ask(describeUserScramCredentials, () => request);
    throwRejection(errorCode, errorMessage);
    // Other brokers skip the tags that they do not know.
    if (digest === '') throw new RequestError('UNSUPPORTED_VERSION', 'Apache Kafka does not export users');
    const credentials = exported.map((each) => ({
      ...each,
      mechanism: MECHANISMS[each.mechanism] ?? 'unspecified',
      declaredBy: undefined,
    }));
    return { digest, credentials };
  }),

  kafkaCall(ApiService.describeTeams, async (_, { ask }) => {
    const response = await ask(describeUserScramCredentials, () => ({ users: null, wantsTeams: true }));
    const { errorCode, errorMessage, hasTeams, memberships, superTeams, hasTokenTeams } = response;
    throwRejection(errorCode, errorMessage);
    if (hasTeams) return { memberships, superTeams, hasTokenTeams };
    throw new RequestError('UNSUPPORTED_VERSION', 'Apache Kafka has no teams');
  }),

  kafkaCall(ApiService.alterScramCredentials, async ({ upsertions, deletions }, context) => {
    const changes = [...upsertions, ...deletions];
    const outcomes = new Map((await alter(changes, context)).map((each) => [each.user, each]));
    // Kafka changes only one credential of a user in a request. Moldau changes all of them together.
    const apart = changes.filter(({ user }) => outcomes.get(user)?.outcome?.errorCode === DUPLICATE_RESOURCE);
    for (const [index, part] of inRequests(apart, ({ user }) => user).entries()) {
      const left = part.filter(({ user }) => index === 0 || outcomes.get(user)?.outcome?.errorCode === NO_ERROR);
      for (const each of await alter(left, context)) outcomes.set(each.user, each);
    }
    return { metadataOffset: 0, outcomes: [...outcomes.values()], notice: '' };
  }),
];

async function alter(changes: readonly Change[], { ask }: KafkaCallContext): Promise<readonly ScramOutcome[]> {
  const named = changes.map((each) => ({ ...each, name: each.user, mechanism: MECHANISMS.indexOf(each.mechanism) }));
  const { results } = await ask(alterUserScramCredentials, () => ({
    deletions: named.filter((each) => !('salt' in each)),
    upsertions: named.filter((each) => 'salt' in each),
  }));
  return results.map((result) => ({ user: result.user, outcome: outcomeOf(result) }));
}
