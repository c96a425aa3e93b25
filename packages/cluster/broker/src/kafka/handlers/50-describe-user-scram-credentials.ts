import { NO_ERROR, RequestError } from '@moldau/base';
import { describeUserScramCredentials } from '@moldau/kafka-protocol';
import { describeScramCredentials } from '../../requests/scram-credentials.ts';
import { toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { scramMechanismNumber } from '../scram-mechanisms.ts';

export function describeUserScramCredentialsHandler({ requests, authorizer }: KafkaContext): KafkaHandler {
  return kafkaHandler(describeUserScramCredentials, ({ users }, call) => {
    try {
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
