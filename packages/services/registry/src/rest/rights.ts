/**
 * The brokers decide what a caller may do. Each right of the registry is an operation on its topic that can be tried
 * without an effect, on any Kafka cluster, and before the topic exists. No caller needs Write, with which it could
 * bypass the registry.
 *
 * There are no rights for single subjects, because only Moldau's brokers answer such questions about another principal.
 */
import type { Logger } from '@moldau/base';
import { type Admin, type InternalTopicSpec, MoldauError, type NewTopicSpec } from '@moldau/client';
import { unlessError } from '@moldau/client/parts';
import type { Caller } from '@moldau/http';
import { Rejection } from '../core/rejection.ts';

/** To read, to register, and to delete or change settings. */
export type Right = 'Describe' | 'Create' | 'AlterConfigs';

const CALL = { timeoutMs: 15_000 };
const VALIDATE_ONLY = { ...CALL, validateOnly: true };
/** After this time a read asks the brokers again, without waiting for them. */
const READ_FRESH_MS = 5_000;
/** After this time it waits. Without logins it never does, so that ids resolve while the cluster is down. */
const READ_TRUSTED_MS_MAX = 60_000;

export class Rights {
  readonly #spec: NewTopicSpec;
  readonly #logger: Logger;
  readonly #mayReadAtMs = new WeakMap<Caller, number>();
  readonly #asking = new WeakMap<Caller, Promise<void>>();

  constructor({ preferredConfigs: _, ...spec }: InternalTopicSpec, logger: Logger) {
    this.#spec = spec;
    this.#logger = logger;
  }

  /** @throws Rejection, MoldauError */
  async demandRead(caller: Caller): Promise<void> {
    const allowedAtMs = this.#mayReadAtMs.get(caller);
    const ageMs = performance.now() - (allowedAtMs ?? -Infinity);
    if (ageMs < READ_FRESH_MS) return;
    const asking = this.#asking.get(caller) ?? this.#askForRead(caller).finally(() => this.#asking.delete(caller));
    this.#asking.set(caller, asking);
    if (allowedAtMs === undefined || (caller.login !== undefined && ageMs > READ_TRUSTED_MS_MAX)) return await asking;
    asking.catch((err: unknown) => this.#logger.debug('registry.right_unconfirmed', { err }));
  }

  /** @throws Rejection, MoldauError */
  async demand(caller: Caller, right: Right): Promise<void> {
    try {
      await this.#attempt(caller.client.admin(), right);
    } catch (error) {
      if (error instanceof MoldauError && error.code === 'UNSUPPORTED_VERSION')
        throw new Rejection(
          'operationNotPermitted',
          `This request needs the right ${right}, which the registry cannot check on this cluster: ${error.message}`,
        );
      if (!(error instanceof MoldauError && error.code.endsWith('_AUTHORIZATION_FAILED'))) throw error;
      const who = caller.name === undefined ? 'A caller without a login' : `The user ${caller.name}`;
      throw new Rejection(
        'forbidden',
        `${who} needs the right ${right} on the topic ${this.#spec.name}. Ask for that ACL.`,
      );
    }
  }

  async #askForRead(caller: Caller): Promise<void> {
    const startMs = performance.now();
    try {
      await this.demand(caller, 'Describe');
      this.#mayReadAtMs.set(caller, startMs);
    } catch (error) {
      if (error instanceof Rejection) this.#mayReadAtMs.delete(caller);
      throw error;
    }
  }

  /** Brokers check the right before they look for the topic. The config is one that managed services let users change. */
  #attempt(admin: Admin, right: Right): Promise<unknown> {
    const { name } = this.#spec;
    if (right === 'Create') return unlessError('TOPIC_ALREADY_EXISTS', admin.createTopics([this.#spec], VALIDATE_ONLY));
    const call: Promise<unknown> =
      right === 'Describe'
        ? admin.describeTopics([name], CALL)
        : admin.alterConfigs([{ type: 'topic', name, setting: 'retention.ms', value: '-1' }], VALIDATE_ONLY);
    return unlessError('UNKNOWN_TOPIC_OR_PARTITION', call);
  }
}
