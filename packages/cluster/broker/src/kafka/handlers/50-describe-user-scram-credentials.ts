import { NO_ERROR, RequestError } from '@moldau/base';
import { describeUserScramCredentials } from '@moldau/kafka-protocol';
import { exportUsers } from '../../requests/mirrors/user-copies.ts';
import { describeScramCredentials } from '../../requests/security/scram-credentials.ts';
import { describeTeams } from '../../requests/security/teams.ts';
import { toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { scramMechanismNumber } from '../scram-mechanisms.ts';

export function describeUserScramCredentialsHandler(context: KafkaContext): KafkaHandler {
  const { requests, authorizer } = context;
  return kafkaHandler(describeUserScramCredentials, ({ users, isExport, knownDigest, wantsTeams }, call) => {
    try {
      if (wantsTeams) return { errorCode: NO_ERROR, results: [], hasTeams: true, ...describeTeams(context, call) };
      if (isExport) {
        const { digest, credentials } = exportUsers(context, call, { knownDigest });
        const exported = credentials.map((each) => ({ ...each, mechanism: scramMechanismNumber(each.mechanism) }));
        return { errorCode: NO_ERROR, results: [], digest, exported };
      }
      const described = describeScramCredentials(
        requests.image(),
        authorizer.admit(call),
        users?.map(({ name }) => name) ?? [],
      );
      return {
        errorCode: NO_ERROR,
        results: described.map(({ user, outcome, credentials }) => ({
          user,
          errorCode: outcome?.errorCode ?? NO_ERROR,
          errorMessage: outcome?.message || null,
          credentialInfos: credentials.map(({ mechanism, iterations }) => ({
            mechanism: scramMechanismNumber(mechanism),
            iterations,
          })),
        })),
      };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return { ...toErrorFields(error), results: [] };
    }
  });
}
