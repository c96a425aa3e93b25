import { errorNumber, RequestError } from '@moldau/base';
import { alterUserScramCredentials, type RequestOf } from '@moldau/kafka-protocol';
import { type AlterScramCredentialsRequest, ScramUpsertion } from '@moldau/proto';
import { forwardAlterScramCredentials } from '../../requests/forwarding/cluster-changes.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { scramMechanism } from '../scram-mechanisms.ts';

type Request = RequestOf<typeof alterUserScramCredentials>;

export function alterUserScramCredentialsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(alterUserScramCredentials, async (request, call) => {
    try {
      const by = { services: context, access: context.authorizer.admit(call) };
      const change = () => forwardAlterScramCredentials(by, toController(request));
      const response = await (call.sasl?.changingUsers(change) ?? change());
      return {
        results: response.outcomes.map(({ user, outcome }) => {
          const { errorCode, message } = outcome ?? { errorCode: 0, message: '' };
          return { user, errorCode, errorMessage: errorCode === 0 ? null : message };
        }),
      };
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const users = new Set([...request.deletions, ...request.upsertions].map(({ name }) => name));
      const errorCode = errorNumber(error.code);
      return { results: [...users].map((user) => ({ user, errorCode, errorMessage: error.message })) };
    }
  });
}

function toController({ deletions, upsertions }: Request): AlterScramCredentialsRequest {
  return {
    needsPlaceholders: undefined,
    expectedExists: undefined,
    expectedVersions: [],
    deletions: deletions.map(({ name, mechanism }) => ({ user: name, mechanism: scramMechanism(mechanism) })),
    upsertions: upsertions.map(({ name, mechanism, iterations, salt, saltedPassword }) => {
      return ScramUpsertion.create({
        user: name,
        mechanism: scramMechanism(mechanism),
        iterations,
        salt,
        saltedPassword,
      });
    }),
  };
}
