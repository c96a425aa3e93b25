// The body of a loop is a handler that the consumer does not call: it runs from the delivery of an item until the next
// call of the iterator. A close must not wait for two kinds of reader, because their next call never comes:
//
// - A body that awaits the close. So each body gets the context of a handler, which `next` enters for its caller. The
//   first `next` cannot, since it shares its context with the code that has started the loop, and that may close later.
//   The first body enters when it reads its item.
// - A program that calls `next` by hand. The language fixes which properties `for await` reads, and in which order.
import type { CloseOptions, HandlerCall, HandlerContext } from '../base/closing.ts';
import type { ClientPorts } from '../ports/ports.ts';
import { RunEnding } from './run-ending.ts';

/** All that `for await` reads: `next` of the iterator once, and then the fields of the first result. */
const READS_OF_LOOP = ['next', 'done', 'value'] as const;

/** Lets the close of a consumer wait for the running body of a `for await` loop, as for a handler of `run`. */
export class LoopEnding {
  readonly #ports: ClientPorts;
  readonly #context: HandlerContext;
  readonly #run: RunEnding;
  #body: HandlerCall | undefined;
  #hasItem = false;
  #readCount = 0;
  #isEnded = false;

  constructor(ports: ClientPorts, context: HandlerContext, group: string | undefined) {
    this.#ports = ports;
    this.#context = context;
    this.#run = new RunEnding(ports, group, undefined);
  }

  /** Whether the loop reads, and is not part of the work of another handler. */
  get isIndependent(): boolean {
    return !this.#isEnded && !this.#run.isNested;
  }

  /** Whether the caller stems from the running body. */
  get isCalling(): boolean {
    return this.#run.handlers.caller !== undefined;
  }

  /** Whether a close has something to wait for. */
  get isBusy(): boolean {
    return this.#hasItem && !this.#isEnded;
  }

  /** Returns the iterator for the application. */
  watch<T>(inner: AsyncIterableIterator<T>): AsyncIterableIterator<T> {
    const next = (): Promise<IteratorResult<T>> => this.#next(inner);
    const read = this.#read.bind(this);
    const iterator: AsyncIterableIterator<T> = {
      ...inner,
      [Symbol.asyncIterator]: () => iterator,
      get next() {
        return read('next', next);
      },
    };
    return iterator;
  }

  delivered(): void {
    this.#hasItem = true;
  }

  stop(options: CloseOptions): void {
    if (this.isBusy) this.#run.stop(options);
  }

  /** Resolves when the close may go on. */
  async stopped(): Promise<void> {
    // A loop reads its first item in the turn of the delivery.
    if (this.#body === undefined) this.#ports.timers.endOfTurn(() => this.#body === undefined && this.end());
    await this.#run.stopped();
  }

  /** There is nothing more to wait for. */
  end(): void {
    this.#isEnded = true;
    this.#endBody();
    this.#run.end();
  }

  #next<T>(inner: AsyncIterator<T>): Promise<IteratorResult<T>> {
    const isFirst = this.#body === undefined;
    this.#endBody();
    const result = inner.next();
    if (this.#isEnded) return result;
    if (isFirst) return result.then((first) => (first.done ? first : this.#watchFirst(first.value)));
    this.#beginBody();
    return result;
  }

  #watchFirst<T>(item: T): IteratorYieldResult<T> {
    const read = this.#read.bind(this);
    return {
      get done() {
        return read('done', false as const);
      },
      get value() {
        return read('value', item);
      },
    };
  }

  #read<T>(name: (typeof READS_OF_LOOP)[number], value: T): T {
    if (this.#isEnded) return value;
    if (name !== READS_OF_LOOP[this.#readCount++]) this.end();
    else if (name === 'value') this.#beginBody();
    return value;
  }

  #beginBody(): void {
    this.#body = this.#run.handlers.begin();
    this.#context.enterWith(this.#body);
  }

  #endBody(): void {
    if (this.#body !== undefined) this.#run.handlers.end(this.#body);
    this.#body = undefined;
    this.#hasItem = false;
  }
}
