import { RequestError } from '@moldau/base';
import { type Api, consumerGroupHeartbeat, endTxn, initProducerId } from '@moldau/kafka-protocol';

/** Advice for the requests whose names do not tell which option of the client needs them. */
const ADVICE: ReadonlyMap<number, string> = new Map([
  [
    initProducerId.key,
    'so it has no idempotent producers: set idempotent: false, and retries may write a record twice',
  ],
  [endTxn.key, 'so it has no transactions: use at-least-once delivery, without a transactional id'],
  [consumerGroupHeartbeat.key, "so it has only the classic group protocol: set groupProtocol: 'classic'"],
]);

/** Returns the error for a request that a broker does not list in ApiVersions. */
export function missingRequest(address: string, { key, name }: Api): RequestError {
  const advice = ADVICE.get(key);
  const message = `broker ${address} does not support ${name}`;
  return new RequestError('UNSUPPORTED_VERSION', advice === undefined ? message : `${message}, ${advice}`);
}

/** Whether a broker that has answered before has the request. Nothing is sent. */
export function hasRequest(broker: { checkSupport(api: Api): void }, api: Api): boolean {
  try {
    broker.checkSupport(api);
    return true;
  } catch (error) {
    if (error instanceof RequestError && error.code === 'UNSUPPORTED_VERSION') return false;
    throw error;
  }
}

/** Returns the response, or undefined if the broker does not have the request. */
export async function unlessMissing<Response>(asked: Promise<Response>): Promise<Response | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (error instanceof RequestError && error.code === 'UNSUPPORTED_VERSION') return undefined;
    throw error;
  }
}
