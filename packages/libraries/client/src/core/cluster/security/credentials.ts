import { MalformedBytesError } from '@moldau/base';
import { encodeAuthorization, encodeOAuthBearer, encodePlain, SCRAM_HASHES } from '@moldau/kafka-protocol';
import { MoldauError } from '../../base/errors.ts';
import { delay, LinkedAbortController } from '../../base/waiting.ts';
import type { ClientPorts } from '../../ports/ports.ts';
import { BearerTokens } from './bearer-tokens.ts';
import { type SaslStep, ScramLogin } from './scram-login.ts';
import { MECHANISMS, type OAuthLogin, type PasswordLogin, type SaslOptions } from './security-options.ts';

/** One mechanism on both transports. */
interface Mechanism {
  authorization(): Promise<string>;
  exchange(step: SaslStep): Promise<void>;
  onRefused?(): void;
}

/**
 * Delay of a login after a rejected one. A program may repeat the failed call in a loop.
 */
const PAUSE_MS = 500;
/** Size of a broker's explanation that is kept: enough for the status, the scope and the address of RFC 7628. */
const REJECTION_BYTES_MAX = 500;

/** The login of a client, for all its connections. */
export class Credentials {
  /** Its name in SaslHandshake. */
  readonly mechanism: string;
  readonly #ports: ClientPorts;
  readonly #login: Mechanism;
  readonly #closed = new LinkedAbortController();
  #pausedUntilMs = -Infinity;

  /** @throws MoldauError INVALID_ARGUMENT */
  constructor(ports: ClientPorts, sasl: SaslOptions) {
    this.mechanism = MECHANISMS[sasl.mechanism];
    this.#ports = ports;
    this.#login = sasl.mechanism === 'oauthbearer' ? withToken(ports, sasl, this.#closed) : withPassword(ports, sasl);
  }

  /** Returns the metadata of a gRPC call. @throws RpcError */
  async authorization(): Promise<string> {
    await this.#pause();
    return await this.#login.authorization();
  }

  /** Exchanges the messages of SASL. @throws RpcError, MalformedBytesError */
  async exchange(step: SaslStep): Promise<void> {
    await this.#pause();
    await this.#login.exchange(step);
  }

  onRefused(): void {
    this.#pausedUntilMs = this.#ports.clock.nowMs() + PAUSE_MS;
    this.#login.onRefused?.();
  }

  close(): void {
    this.#closed.abort(new MoldauError('CLOSED', 'the client is closed'));
  }

  async #pause(): Promise<void> {
    const leftMs = this.#pausedUntilMs - this.#ports.clock.nowMs();
    if (leftMs > 0) await delay(this.#ports.timers, leftMs);
  }
}

function withPassword(ports: ClientPorts, sasl: PasswordLogin): Mechanism {
  const login = { user: sasl.username, password: sasl.password };
  const basic = encodeAuthorization({ scheme: 'basic', ...login });
  const authorization = (): Promise<string> => Promise.resolve(basic);
  if (sasl.mechanism === 'plain')
    return { authorization, exchange: async (step) => void (await step(encodePlain(login))) };
  const scram = new ScramLogin(ports, SCRAM_HASHES[MECHANISMS[sasl.mechanism]], sasl);
  return { authorization, exchange: (step) => scram.exchange(step) };
}

function withToken(ports: ClientPorts, { token, extensions }: OAuthLogin, closed: LinkedAbortController): Mechanism {
  const tokens = new BearerTokens(ports, token, closed);
  return {
    authorization: async () => encodeAuthorization({ scheme: 'bearer', token: await tokens.current() }),
    exchange: async (step) => {
      // Kafka rejects a token with a message, and without an error code (RFC 7628, 3.2.2).
      const rejection = (await step(encodeOAuthBearer(await tokens.current(), extensions))).subarray(
        0,
        REJECTION_BYTES_MAX,
      );
      if (rejection.length > 0)
        throw new MalformedBytesError(`the token was rejected: ${String.fromCharCode(...rejection)}`);
    },
    onRefused: () => tokens.discard(),
  };
}
