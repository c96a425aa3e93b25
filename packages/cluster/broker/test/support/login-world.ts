import { errorCodeFromNumber, type HashName, RpcError, scramKeys, utf8Encode } from '@moldau/base';
import {
  type Authorization,
  decodeScramServerFirst,
  encodeAuthorization,
  encodeOAuthBearer,
  encodePlain,
  encodeScramClientFirst,
  metadata,
  proveScram,
  SASL_MECHANISMS,
  type SaslMechanism,
  SCRAM_HASHES,
  saslAuthenticate,
  saslHandshake,
} from '@moldau/kafka-protocol';
import { ApiService, type MetadataRecord, MetadataRequest } from '@moldau/proto';
import { SimTokenVerifier } from '@moldau/sim-host';
import { expect } from 'vitest';
import type { AuthenticationSettings, BrokerConfig, SaslConfig } from '../../src/index.ts';
import { BrokerWorld } from './broker-world.ts';
import type { KafkaTestClient } from './kafka-test-client.ts';

export const PASSWORD = 'right-pässword';
/** Far fewer than a controller accepts, to save time. */
const ITERATIONS = 64;

interface TestLogin {
  readonly mechanism?: SaslMechanism;
  readonly user?: string;
  /** For OAUTHBEARER the token. */
  readonly password?: string;
  readonly isToken?: boolean;
  readonly client?: KafkaTestClient;
  /** Runs between the two messages of SCRAM. */
  readonly meanwhile?: () => Promise<void>;
}

/** One broker with SASL on both protocols, an open Kafka listener on port 9093, and the users ann and bob. */
export class LoginWorld extends BrokerWorld {
  readonly provider: SimTokenVerifier = new SimTokenVerifier(this.client.clock, { groupsClaim: 'groups' });
  config: Partial<BrokerConfig> = {};

  static async start(
    settings: Partial<AuthenticationSettings & SaslConfig> = {},
    config: Partial<BrokerConfig> = {},
  ): Promise<LoginWorld> {
    const world = new LoginWorld('logins');
    await world.open(0);
    const sasl = { mechanisms: SASL_MECHANISMS, sessionMsMax: 0, tokenVerifier: world.provider, ...settings };
    const listeners = [
      { name: 'SASL', listenAddress: 'broker-1:9092', sasl },
      { name: 'OPEN', listenAddress: 'broker-1:9093' },
    ];
    world.config = { sasl, authentication: settings, kafka: { listeners }, ...config };
    await world.startBroker(1, world.config);
    await world.until(() => !world.broker(1).inspect().fenced);
    await world.setPassword('ann', PASSWORD, 'sha-256');
    await world.setPassword('ann', PASSWORD, 'sha-512');
    await world.setPassword('bob', PASSWORD, 'sha-512');
    return world;
  }

  async commit(record: MetadataRecord['record']): Promise<void> {
    const offset = this.controller.commit([{ record }]);
    await this.until(() => this.broker(1).inspect().image.offset >= offset);
  }

  async setPassword(user: string, password: string, mechanism: HashName): Promise<void> {
    const salting = { salt: utf8Encode(`saltof${user}`), iterations: ITERATIONS };
    const keys = await this.#keys(mechanism, password, salting);
    await this.commit({
      kind: 'scramCredential',
      value: { user, mechanism, ...salting, ...keys, declaredBy: undefined },
    });
  }

  /** Logs in over the Kafka protocol. Default: as ann with PLAIN, on a new connection. */
  async login(given: TestLogin = {}) {
    const { mechanism = 'PLAIN', user = 'ann', password = PASSWORD, isToken = false, client = this.kafka(1) } = given;
    expect(await client.ask(saslHandshake, 1, { mechanism })).toMatchObject({ errorCode: 0 });
    const send = async (authBytes: Uint8Array) => {
      const response = await client.ask(saslAuthenticate, 2, { authBytes });
      return { ...response, client, outcome: outcomeOf(response) };
    };
    if (mechanism === 'PLAIN') return await send(encodePlain({ user, password }));
    if (mechanism === 'OAUTHBEARER') return await send(encodeOAuthBearer(password));
    const hash = SCRAM_HASHES[mechanism];
    const clientFirst = encodeScramClientFirst({ user, nonce: 'nonce', isToken });
    const { authBytes: serverFirst } = await send(clientFirst);
    const keys = await this.#keys(hash, password, decodeScramServerFirst(serverFirst));
    const { clientFinal, serverFinal } = proveScram(this.client.crypto, { hash, clientFirst, serverFirst }, keys);
    await given.meanwhile?.();
    const last = await send(clientFinal);
    expect(last.authBytes).toEqual(last.errorCode === 0 ? serverFinal : new Uint8Array(0));
    return last;
  }

  /** Whether the broker answers an ordinary request. Otherwise it has closed the connection. */
  async serves(client: KafkaTestClient): Promise<boolean> {
    const id = client.send(metadata, 5, { topics: [] });
    await this.until(() => client.answered.includes(id) || client.closed !== undefined, 1000);
    return client.answered.includes(id);
  }

  /** Opens a gRPC connection. The result makes a call, and returns "ok" or the code of its failure. */
  grpc(): (authorization: Authorization | string) => Promise<string> {
    let text = '';
    const channel = this.client.rpc.connect('broker-1:19100', {
      purpose: 'client',
      clientId: 'test',
      authorization: async () => text,
    });
    return async (authorization) => {
      text = typeof authorization === 'string' ? authorization : encodeAuthorization(authorization);
      try {
        await this.settle(channel.call(ApiService.metadata, MetadataRequest.create({}), { timeoutMs: 10_000 }));
        return 'ok';
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
        return error.code;
      }
    };
  }

  metric(ending: string): number | undefined {
    return [...this.broker(1).metrics.samples()].find(({ name }) => name.endsWith(ending))?.value;
  }

  async #keys(hash: HashName, password: string, salting: { readonly salt: Uint8Array; readonly iterations: number }) {
    const { crypto } = this.client;
    return scramKeys(
      crypto,
      hash,
      await this.settle(crypto.pbkdf2(hash, { ...salting, password: utf8Encode(password) })),
    );
  }
}

export function outcomeOf({ errorCode }: { readonly errorCode: number }): string {
  return errorCode === 0 ? 'ok' : errorCodeFromNumber(errorCode);
}

export function basic(user: string, password: string = PASSWORD): Authorization {
  return { scheme: 'basic', user, password };
}
