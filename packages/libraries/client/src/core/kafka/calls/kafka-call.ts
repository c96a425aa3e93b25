import { type Clock, errorCodeFromNumber, INT32_MAX, NO_ERROR, RequestError, type UnaryMethod } from '@moldau/base';
import type { Api, ResponseOf } from '@moldau/kafka-protocol';
import type { ClientPorts } from '../../ports/ports.ts';
import type { RequestFor } from '../connection/kafka-connection.ts';
import type { ClusterFacts } from './cluster-facts.ts';

/** Context of a client call that is carried out by the Kafka protocol. */
export interface KafkaCallContext {
  readonly facts: ClusterFacts;
  readonly clock: Clock;
  readonly timers: ClientPorts['timers'];
  /** Maximum time of the whole call. */
  readonly timeoutMs: number;
  /** End of that time on the clock. */
  readonly deadlineMs: number;
  /** Sends a request to the broker of the call. */
  ask<A extends Api>(api: A, request: RequestFor<A>, versionMax?: number): Promise<ResponseOf<A>>;
  /** Checks that this broker has a request. Call it while another one is created. @throws RequestError */
  checkSupport(api: Api): void;
  /** Sends a request to the broker with this id. */
  askBroker<A extends Api>(nodeId: number, api: A, request: RequestFor<A>, versionMax?: number): Promise<ResponseOf<A>>;
}

/** A client call in terms of the Kafka protocol. Its types are those of the method, erased here. */
export interface KafkaCall {
  readonly method: UnaryMethod<unknown, unknown>;
  readonly run: (request: unknown, context: KafkaCallContext) => Promise<unknown>;
  /**
   * Whether the response can take long because it waits for other members or replicas. Such a call gets its own
   * connection.
   */
  readonly waits: boolean;
}

export function kafkaCall<Request, Response>(
  method: UnaryMethod<Request, Response>,
  run: (request: Request, context: KafkaCallContext) => Promise<Response>,
  { waits = false }: { readonly waits?: boolean } = {},
): KafkaCall {
  return { method, run, waits } as unknown as KafkaCall;
}

/** Share of the time that the broker may wait for replicas and controllers. The rest is for the network. */
export const WAIT_SHARE = 0.8;

/** Returns the timeout to put into a request. */
export function brokerWaitMs({ timeoutMs }: KafkaCallContext): number {
  return Math.min(Math.floor(timeoutMs * WAIT_SHARE), INT32_MAX);
}

/** @throws RequestError when the response as a whole is a rejection */
export function throwRejection(errorCode: number, message: string | null = null): void {
  if (errorCode === NO_ERROR) return;
  const code = errorCodeFromNumber(errorCode);
  throw new RequestError(code, message ?? `the broker answered ${code}`);
}

/** Like {@link throwRejection}, and names the request. It is for those that managed clusters forbid. */
export function throwRejectionOf(
  { name }: Api,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage?: string | null },
): void {
  if (errorCode === NO_ERROR) return;
  throwRejection(errorCode, `the broker rejected ${name}: ${errorMessage || errorCodeFromNumber(errorCode)}`);
}

/**
 * Distributes items over as many requests as necessary, because a request may contain a partition only once. Later
 * items of the same partition go into later requests.
 */
export function inRequests<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly (readonly Item[])[] {
  const requests: Item[][] = [];
  const counts = new Map<string, number>();
  for (const item of items) {
    const key = keyOf(item);
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    const request = requests[count];
    if (request === undefined) requests.push([item]);
    else request.push(item);
  }
  return requests;
}

/** Groups items by topic, in the order of the first item of each topic. */
export function byTopicName<Item>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
): readonly { readonly name: string; readonly items: readonly Item[] }[] {
  const topics = new Map<string, Item[]>();
  for (const item of items) {
    const name = nameOf(item);
    const found = topics.get(name);
    if (found === undefined) topics.set(name, [item]);
    else found.push(item);
  }
  return [...topics].map(([name, found]) => ({ name, items: found }));
}
