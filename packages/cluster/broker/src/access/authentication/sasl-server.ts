import { type HashName, MalformedBytesError, randomUuid } from '@moldau/base';
import {
  decodeOAuthBearer,
  decodePlain,
  decodeScramClientFirst,
  encodeScramServerFirst,
  type SaslMechanism,
  SCRAM_HASHES,
} from '@moldau/kafka-protocol';
import type { Authentication } from './authentication.ts';
import type { SaslConfig } from './authentication-settings.ts';
import { checkBearerToken } from './bearer-token.ts';
import type { LoginOutcome } from './identity.ts';

/** Takes the next message of a client. It may keep the bytes. @throws MalformedBytesError */
export type SaslStep = (
  message: Uint8Array,
) => Promise<LoginOutcome | { readonly kind: 'challenge'; readonly reply: Uint8Array; readonly next: SaslStep }>;

/** Returns the first step of the server's side of a mechanism. */
export function saslServer(
  authentication: Authentication,
  config: SaslConfig,
  mechanism: SaslMechanism,
  peer: string,
): SaslStep {
  if (mechanism === 'PLAIN') return plain(authentication, peer);
  if (mechanism === 'OAUTHBEARER') return oauthBearer(authentication, config, peer);
  return scram(authentication, SCRAM_HASHES[mechanism], peer);
}

function plain({ gate, credentials }: Authentication, peer: string): SaslStep {
  return async (message) => {
    const given = asItself(decodePlain(message));
    return await gate.pass({ peer, user: given.user, isHashed: true, check: () => credentials.checkPassword(given) });
  };
}

/** A bad token is rejected at once. RFC 7628 sends the reason as a challenge first, which kafkajs takes for success. */
function oauthBearer({ gate }: Authentication, config: SaslConfig, peer: string): SaslStep {
  return async (message) => {
    const given = decodeOAuthBearer(message);
    return await gate.pass({ peer, user: undefined, isHashed: false, check: () => checkBearerToken(config, given) });
  };
}

function scram({ gate, credentials, ports }: Authentication, hash: HashName, peer: string): SaslStep {
  return async (clientFirst) => {
    const { user, nonce, isToken } = asItself(decodeScramClientFirst(clientFirst));
    const challenge = isToken ? credentials.tokenChallenge(user, hash) : credentials.userChallenge(user, hash);
    const serverFirst = encodeScramServerFirst({ ...challenge, nonce: nonce + randomUuid(ports.random) });
    const opening = { hash, clientFirst, serverFirst };
    const next: SaslStep = (clientFinal) =>
      gate.pass({ peer, user, isHashed: isToken, check: () => challenge.check(opening, clientFinal) });
    return { kind: 'challenge', reply: serverFirst, next };
  };
}

/** @throws MalformedBytesError if the client asks to act as another user */
function asItself<T extends { readonly user: string; readonly authorizationId: string }>(given: T): T {
  if (given.authorizationId === '' || given.authorizationId === given.user) return given;
  throw new MalformedBytesError('the authorization id differs from the user name');
}
