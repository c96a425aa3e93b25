import { outcomeNumber } from '@moldau/base';
import { saslHandshake } from '@moldau/kafka-protocol';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function saslHandshakeHandler(): KafkaHandler {
  return kafkaHandler(saslHandshake, ({ mechanism }, { sasl, apiVersion }) => {
    const error = sasl === undefined ? 'ILLEGAL_SASL_STATE' : sasl.handshake(mechanism, { isBare: apiVersion === 0 });
    return { errorCode: outcomeNumber(error), mechanisms: sasl?.mechanisms ?? [] };
  });
}
