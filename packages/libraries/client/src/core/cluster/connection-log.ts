import type { Clock, Logger, Rpc, RpcChannel, RpcCloseCode, RpcCloseReason, RpcStreamEvents } from '@moldau/base';
import { getOrCreate, isUnsent, RequestError, RpcError } from '@moldau/base';
import { AdvertisedAddressError, RetriedLoginError, rpcErrorOf } from '../base/errors.ts';
import type { BrokerDirectory } from './broker-directory.ts';

/** Close codes that mean a lost connection. The others are responses, or were caused by this client. */
const CONNECTION_LOST_CODES: ReadonlySet<RpcCloseCode> = new Set([
  'refused',
  'misdirected',
  'broken',
  'deadline',
  'unauthenticated',
]);

/** Time without a connection after which a warning is logged. The cluster replaces a dead broker sooner. */
const WARNING_AFTER_MS = 5_000;
const WARNING_INTERVAL_MS = 60_000;

const REPLACED_ADVICE = '; if the cluster was restored or replaced, restart the program or create a new client';

/** The rejection of a login that the client tries again. */
export interface RetriedLogin {
  readonly message: string;
  readonly atMs: number;
  /** Whether a broker has answered a request since. */
  isOver: boolean;
}

/** What a client knows about its connections to one address. */
interface Contact {
  state: 'untried' | 'reached' | 'failing';
  hasAnswered: boolean;
  /** The last attempt to connect, and the time of the first one, if all have failed since the last answer. */
  failure: { readonly reason: RpcCloseReason; readonly sinceMs: number } | undefined;
  warnedMs: number;
}

/**
 * Keeps one record for each address, from which errors, warnings and health are made. It observes all calls and streams
 * of the channels, so no other code has to report them. Changes are logged as info, and repeated failures as debug.
 */
export class ConnectionLog {
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #directory: BrokerDirectory;
  readonly #onRefused: () => void;
  readonly #contacts = new Map<string, Contact>();
  #retriedLogin: RetriedLogin | undefined;

  /** @param onRefused called when a login or a certificate is rejected */
  constructor(
    { logger, clock }: { readonly logger: Logger; readonly clock: Clock },
    directory: BrokerDirectory,
    onRefused: () => void,
  ) {
    this.#onRefused = onRefused;
    this.#logger = logger;
    this.#clock = clock;
    this.#directory = directory;
  }

  /** Returns why no connection to this address comes about; undefined if it has answered since. */
  failureAt(address: string): RpcCloseReason | undefined {
    return this.#contacts.get(address)?.failure?.reason;
  }

  /** Returns the last rejection of a login that is tried again, unless it came before this time. */
  retriedLoginSince(sinceMs: number): RetriedLogin | undefined {
    return this.#retriedLogin && this.#retriedLogin.atMs >= sinceMs ? this.#retriedLogin : undefined;
  }

  /** Connects, and returns a channel that reports to this log. */
  connect(rpc: Pick<Rpc, 'connect'>, address: string, options: Parameters<Rpc['connect']>[1]): RpcChannel {
    const channel = rpc.connect(address, options);
    return {
      address,
      close: () => channel.close(),
      call: async (method, request, limits) => {
        try {
          const response = await channel.call(method, request, limits);
          this.#markHeard(address);
          return response;
        } catch (error) {
          if (error instanceof RpcError) throw rpcErrorOf(this.#ended(address, error));
          if (error instanceof RequestError) this.#markHeard(address);
          throw error;
        }
      },
      open: (method, events) => channel.open(method, this.#watched(address, events)),
    };
  }

  #watched<Incoming>(address: string, events: RpcStreamEvents<Incoming>): RpcStreamEvents<Incoming> {
    return {
      onMessage: (message, memory) => {
        this.#markHeard(address);
        events.onMessage(message, memory);
      },
      onReady: () => events.onReady(),
      onClose: (reason) => events.onClose(this.#ended(address, reason)),
    };
  }

  #markHeard(address: string): void {
    if (this.#retriedLogin) this.#retriedLogin.isOver = true;
    const contact = getOrCreate(this.#contacts, address, untried);
    if (contact.state === 'reached') return;
    contact.state = 'reached';
    contact.hasAnswered = true;
    contact.failure = undefined;
    this.#logger.info('client.broker_reached', { address });
  }

  /** Returns the reason as the user gets it. */
  #ended(address: string, end: RpcCloseReason): RpcCloseReason {
    const { code, isUnconnected } = end;
    if (code === 'unauthenticated') this.#onRefused();
    if (!CONNECTION_LOST_CODES.has(code)) return end;
    const contact = getOrCreate(this.#contacts, address, untried);
    const fields = { address, code, reason: end.message };
    if (contact.state === 'reached') this.#logger.info('client.broker_lost', fields);
    else if (contact.state === 'untried') this.#logger.info('client.broker_unreachable', fields);
    else this.#logger.debug('client.broker_unreachable', fields);
    contact.state = 'failing';
    if (end instanceof RetriedLoginError) {
      contact.hasAnswered = true;
      this.#retriedLogin = { message: end.message, atMs: this.#clock.nowMs(), isOver: false };
    }
    if (code === 'unauthenticated') return end;
    const message = end.message.includes(address) ? end.message : `${address}: ${end.message}`;
    const named = { code, message, isUnconnected };
    return isUnsent(end) ? this.#connectFailed(address, contact, named) : named;
  }

  #connectFailed(address: string, contact: Contact, end: RpcCloseReason): RpcCloseReason {
    const nowMs = this.#clock.nowMs();
    const { nodeId: brokerId } = this.#directory.brokerAt(address);
    const isMisdirected = end.code === 'misdirected';
    const isAddressInDoubt = brokerId !== undefined && (isMisdirected || !contact.hasAnswered);
    const advice = `; check that broker ${brokerId} runs, and that its advertised.listeners lead to it from this machine`;
    const message = end.message + (isAddressInDoubt ? advice : '') + (isMisdirected ? REPLACED_ADVICE : '');
    const sinceMs = contact.failure?.sinceMs ?? nowMs;
    const reason = isAddressInDoubt ? new AdvertisedAddressError({ ...end, message }) : end;
    contact.failure = { reason, sinceMs };
    // A bootstrap address, or that of a fenced broker, is needed only while no other answers.
    const isNeeded = brokerId !== undefined || ![...this.#contacts.values()].some(({ state }) => state === 'reached');
    const isDue = isMisdirected || (isNeeded && nowMs - sinceMs >= WARNING_AFTER_MS);
    if (isDue && nowMs - contact.warnedMs >= WARNING_INTERVAL_MS) {
      contact.warnedMs = nowMs;
      this.#logger.warn('client.broker_unreachable', { address, brokerId, code: end.code, reason: message });
    }
    return reason;
  }
}

function untried(): Contact {
  return { state: 'untried', hasAnswered: false, failure: undefined, warnedMs: -Infinity };
}
