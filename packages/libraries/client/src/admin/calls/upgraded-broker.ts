import { RpcError, type UnaryMethod } from '@moldau/base';
import { MoldauError } from '../../core/base/errors.ts';
import type { CallOptions } from '../../core/cluster/broker-calls.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';

/** A call, and what its response tells. */
interface Question<Request, Response> {
  readonly method: UnaryMethod<Request, Response>;
  readonly request: Request;
  readonly what: string;
}

/** For the questions of an upgrade. Only some brokers know them then, so they go to one after the other. */
export async function askUpgradedBroker<Request, Response>(
  source: ClientParts,
  { method, request, what }: Question<Request, Response>,
  options: CallOptions,
): Promise<Response> {
  const oldBrokers = new Set<string>();
  for (;;) {
    let address = '';
    try {
      return await source.calls.any((channel, limits) => {
        address = channel.address;
        return channel.call(method, request, limits);
      }, options);
    } catch (error) {
      if (!isUnknownCall(error)) throw error;
      if (oldBrokers.has(address)) {
        const message = `the brokers run an older version, which cannot tell ${what}: upgrade them first`;
        throw new MoldauError('UNSUPPORTED_VERSION', message, { cause: error });
      }
      oldBrokers.add(address);
      source.calls.passOn();
    }
  }
}

function isUnknownCall(error: unknown): boolean {
  return error instanceof MoldauError && error.cause instanceof RpcError && error.cause.code === 'unimplemented';
}
