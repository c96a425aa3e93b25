import { type ErrorCode, errorNumber, NO_ERROR } from '@moldau/base';
import { type ResponseInput, saslAuthenticate } from '@moldau/kafka-protocol';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function saslAuthenticateHandler(): KafkaHandler {
  return kafkaHandler(saslAuthenticate, async (request, { sasl }) => {
    if (sasl === undefined)
      return rejection('ILLEGAL_SASL_STATE', 'This listener has no SASL. Connect without a login.');
    const response = await sasl.authenticate(request.authBytes);
    if (response.kind === 'reply') return { ...response, errorCode: NO_ERROR };
    // Clients give up after any error code, but connect again when the connection only closes.
    return response.code === undefined ? undefined : rejection(response.code, response.message);
  });
}

function rejection(code: ErrorCode, errorMessage: string): ResponseInput<typeof saslAuthenticate> {
  return { errorCode: errorNumber(code), errorMessage, authBytes: new Uint8Array(0) };
}
