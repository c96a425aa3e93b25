import { errorNumber, NO_ERROR, RequestError } from '@moldau/base';
import {
  createDelegationToken,
  describeDelegationToken,
  expireDelegationToken,
  type ResponseOf,
  renewDelegationToken,
} from '@moldau/kafka-protocol';
import { DelegationTokenRecord } from '@moldau/proto';
import {
  createToken,
  describeTokens,
  expireToken,
  renewToken,
  type TokenWithSecret,
} from '../../requests/security/delegation-tokens.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type KafkaToken = ResponseOf<typeof describeDelegationToken>['tokens'][number];
type KafkaPrincipal = KafkaToken['renewers'][number];

const NO_EXPIRY = { expiryTimestampMs: -1 };

/** Handlers of the APIs 38 to 41. */
export function tokenHandlers(context: KafkaContext): KafkaHandler[] {
  return [
    kafkaHandler(createDelegationToken, ({ ownerPrincipalType, ownerPrincipalName, renewers, maxLifetimeMs }, call) => {
      const owner = ownerPrincipalName ? `${ownerPrincipalType}:${ownerPrincipalName}` : call.principal;
      const wanted = { owner, renewers: renewers.map(fromKafka), maxLifetimeMs };
      const none = { ...DelegationTokenRecord.create({ owner, requester: call.principal }), hmac: new Uint8Array(0) };
      return respond(kafkaToken(none), async () => kafkaToken(await createToken(context, call, wanted)));
    }),
    kafkaHandler(renewDelegationToken, ({ hmac, renewPeriodMs }, call) =>
      respond(NO_EXPIRY, () => renewToken(context, call, hmac, renewPeriodMs)),
    ),
    kafkaHandler(expireDelegationToken, ({ hmac, expiryTimePeriodMs }, call) =>
      respond(NO_EXPIRY, () => expireToken(context, call, hmac, expiryTimePeriodMs)),
    ),
    kafkaHandler(describeDelegationToken, ({ owners }, call) => {
      const principals = owners === null ? undefined : new Set(owners.map(fromKafka));
      return respond({ tokens: [] }, async () => ({
        tokens: describeTokens(context, call, principals).map(kafkaToken),
      }));
    }),
  ];
}

/** Serves a request whose response has an error code but no message. */
async function respond<T>(ifRejected: T, serve: () => Promise<T>): Promise<T & { readonly errorCode: number }> {
  try {
    return { ...(await serve()), errorCode: NO_ERROR };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return { ...ifRejected, errorCode: errorNumber(error.code) };
  }
}

function kafkaToken({ owner, requester, renewers, ...token }: TokenWithSecret): KafkaToken {
  const { principalType, principalName } = toKafka(requester);
  return {
    ...token,
    ...toKafka(owner),
    tokenRequesterPrincipalType: principalType,
    tokenRequesterPrincipalName: principalName,
    renewers: renewers.map(toKafka),
  };
}

function toKafka(principal: string): KafkaPrincipal {
  const colon = principal.indexOf(':');
  return { principalType: principal.slice(0, colon), principalName: principal.slice(colon + 1) };
}

function fromKafka({ principalType, principalName }: KafkaPrincipal): string {
  return `${principalType}:${principalName}`;
}
