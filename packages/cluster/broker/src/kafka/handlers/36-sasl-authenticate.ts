import { type ErrorCode, errorNumber, NO_ERROR } from '@moldau/base';
import { type ResponseInput, saslAuthenticate } from '@moldau/kafka-protocol';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function saslAuthenticateHandler(): KafkaHandler {
  return kafkaHandler(saslAuthenticate, async (request, { sasl }) => {
    if (sasl === undefined) return refusal('ILLEGAL_SASL_STATE', 'This listener has no SASL. Connect without a login.');
    const answer = await sasl.authenticate(request.authBytes);
    if (answer.kind === 'reply') return { ...answer, errorCode: NO_ERROR };
    // Clients give up after any error code, but connect again when the connection only closes.
    return answer.code === undefined ? undefined : refusal(answer.code, answer.message);
  });
}

function refusal(code: ErrorCode, errorMessage: string): ResponseInput<typeof saslAuthenticate> {
  return { errorCode: errorNumber(code), errorMessage, authBytes: new Uint8Array(0) };
}
