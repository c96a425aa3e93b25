import { type Logger, present } from '@moldau/base';
import { type DescribeTakeoversResponse, MirrorApiService } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../base/errors.ts';
import type { Connections } from './connections.ts';

/** Time for an answer. A client that starts waits so long for a silent cluster, before it uses the other one. */
const ANSWER_MS_MAX = 2_000;

/** One of the two clusters of a client with a standby, and what it has last said about its takeovers. */
export class WatchedCluster {
  readonly addresses: readonly string[];
  answer: DescribeTakeoversResponse | undefined;
  /** Why the last question got no answer. */
  failure: MoldauError | undefined;
  readonly #connections: Connections;
  /** The broker that has answered the last question. Without one, all addresses are asked at once. */
  #address: string | undefined;
  #isWarned = false;

  constructor(connections: Connections, addresses: readonly string[]) {
    this.#connections = connections;
    this.addresses = addresses;
  }

  /** Returns undefined if no broker answers. */
  async ask(pointsFromClusterId = ''): Promise<DescribeTakeoversResponse | undefined> {
    const asked = (this.#address === undefined ? this.addresses : [this.#address]).map(
      async (address) => [address, await this.#askBroker(address, pointsFromClusterId)] as const,
    );
    try {
      [this.#address, this.answer] = await Promise.any(asked);
      this.failure = undefined;
      return this.answer;
    } catch (error) {
      if (!(error instanceof AggregateError)) throw error;
      const failures = error.errors.map((each: unknown) => {
        const failure = errorFromCall(each);
        if (failure instanceof MoldauError) return failure;
        throw failure;
      });
      const cause = present(failures.find(({ retriable }) => !retriable) ?? failures[0], 'a failure');
      this.failure = new MoldauError(cause.code, `${this.addresses.join(', ')}: ${cause.message}`, { cause });
      this.#address = undefined;
      return undefined;
    }
  }

  /** Warns if the client could not follow a failover to this cluster, once until that has changed. */
  warnIfUnusable(logger: Logger): void {
    const reason = this.failure?.message;
    if (reason !== undefined && !this.#isWarned)
      logger.warn('client.standby_unusable', { addresses: this.addresses, reason });
    this.#isWarned = reason !== undefined;
  }

  async #askBroker(address: string, pointsFromClusterId: string): Promise<DescribeTakeoversResponse> {
    const channel = this.#connections.channel(address);
    const limits = { timeoutMs: ANSWER_MS_MAX };
    return await channel.call(MirrorApiService.describeTakeovers, { pointsFromClusterId }, limits);
  }
}
