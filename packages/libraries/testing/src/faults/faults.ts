import { ERROR_CODES, type KnownOptions } from '@moldau/base';
import type { KafkaCall, KafkaHandler, KafkaInterceptor } from '@moldau/broker';
import { checkNames, invalid } from '../options.ts';
import type { ApiName, Fault, Injection } from '../types.ts';
import { REJECTIONS } from './rejections.ts';

const OPTIONS: KnownOptions<keyof Fault> = {
  names: { api: true, error: true, times: true, broker: true },
};

interface Pending {
  readonly fault: Fault;
  count: number;
  left: number;
}

/** The faults of a cluster. The oldest matching one is applied first. */
export class Faults {
  readonly #pending = new Set<Pending>();

  /** @throws MoldauError INVALID_ARGUMENT with the invalid option */
  inject(fault: Fault): Injection {
    checkFault(fault);
    const pending: Pending = { fault, count: 0, left: fault.times ?? 1 };
    this.#pending.add(pending);
    return {
      get count() {
        return pending.count;
      },
      cancel: () => this.#pending.delete(pending),
    };
  }

  interceptorOf(broker: number): KafkaInterceptor {
    return (handler) => {
      const { name } = handler.api;
      if (!isApiName(name)) return handler;
      return { ...handler, serve: (request, call) => this.#serve(handler, { name, broker }, request, call) };
    };
  }

  #serve(handler: KafkaHandler, of: { name: ApiName; broker: number }, request: unknown, call: KafkaCall): unknown {
    const found = [...this.#pending].find(
      ({ fault }) => fault.api === of.name && (fault.broker ?? of.broker) === of.broker,
    );
    if (found === undefined) return handler.serve(request, call);
    const { answer, askAgain } = REJECTIONS[of.name];
    const first = askAgain?.(request);
    if (first !== undefined) return first;
    found.count++;
    if (--found.left <= 0) this.#pending.delete(found);
    const { error } = found.fault;
    if (of.name === 'Produce' && isUnanswered(request)) {
      call.disconnect(`a produce with acks=0 is rejected: ${error}`);
      return undefined;
    }
    return answer({ request, apiVersion: call.apiVersion, error, serve: async () => handler.serve(request, call) });
  }
}

/** With acks=0 there is no response, so the broker closes the connection instead, as real brokers do. */
function isUnanswered(request: unknown): boolean {
  return typeof request === 'object' && request !== null && 'acks' in request && request.acks === 0;
}

function isApiName(name: string): name is ApiName {
  return Object.hasOwn(REJECTIONS, name);
}

function checkFault(fault: Fault): void {
  const { api, error, times = 1 } = fault;
  checkNames('a fault', fault, OPTIONS);
  if (!isApiName(api)) throw invalid(`api must be one of ${Object.keys(REJECTIONS).join(', ')}, not ${String(api)}`);
  if (!Object.hasOwn(ERROR_CODES, error))
    throw invalid(
      `error must be the name of an error of Kafka's protocol, such as NOT_ENOUGH_REPLICAS, not ${String(error)}`,
    );
  if (!(times === Number.POSITIVE_INFINITY || (Number.isSafeInteger(times) && times > 0)))
    throw invalid(`times must be a whole number of at least 1, or Infinity, not ${String(times)}`);
}
