import type { Logger } from '@moldau/base';
import { type Consumer, type Message, MoldauError } from '../../src/index.ts';

/** Returns the code of a promise's error, or `no error`. */
export function codeOf(promise: Promise<unknown>): Promise<string> {
  return promise.then(
    () => 'no error',
    (error: unknown) => (error instanceof MoldauError ? error.code : `another error: ${String(error)}`),
  );
}

/** Returns the next messages of a consumer, and commits them. */
export async function take<K, V>(consumer: Consumer<K, V>, count: number): Promise<Message<K, V>[]> {
  const taken: Message<K, V>[] = [];
  if (count === 0) return taken;
  for await (const message of consumer) {
    if (taken.push(message) < count) continue;
    await consumer.commit();
    break;
  }
  return taken;
}

const loops = new WeakMap<object, AsyncIterableIterator<Message<unknown, unknown>>>();

/** Returns the loop of {@link takeInLoop} over a consumer. */
export function openLoop<K, V>(consumer: Consumer<K, V>): AsyncIterableIterator<Message<K, V>> {
  const loop = loops.get(consumer) ?? consumer[Symbol.asyncIterator]();
  loops.set(consumer, loop);
  return loop as AsyncIterableIterator<Message<K, V>>;
}

/** Returns the next messages of a loop that stays open, so that the last one is still being processed. */
export async function takeInLoop<K, V>(consumer: Consumer<K, V>, count = 1): Promise<Message<K, V>[]> {
  const taken: Message<K, V>[] = [];
  while (taken.length < count) {
    const { done, value } = await openLoop(consumer).next();
    if (done) break;
    taken.push(value);
  }
  return taken;
}

/** Returns the values of the next messages. */
export async function valuesOf<K, V>(consumer: Consumer<K, V>, count: number): Promise<(V | null)[]> {
  return (await take(consumer, count)).map(({ value }) => value);
}

/** Returns a logger that collects its warnings, each as its event and its reason. */
export function warningsInto(warnings: string[]): Logger {
  const ignore = (): void => undefined;
  const logger: Logger = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (event, fields) => void warnings.push(`${event}: ${fields?.['reason'] ?? ''}`),
    child: () => logger,
  };
  return logger;
}
