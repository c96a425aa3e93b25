import type { Socket } from 'node:net';
import type { Link } from './link.ts';

/** Bytes in transit on a slow link above which the sender waits, as with a full TCP window. */
const BYTES_MAX = 4 * 1024 * 1024;

/** One direction of a connection: forwards data from `source` to `target` as the link permits. */
export class Lane {
  readonly #source: Socket;
  readonly #target: Socket;
  readonly #link: Link;
  readonly #unwatch: () => void;
  /** Data in transit; an undefined chunk marks the end of the stream. */
  readonly #waiting: { readonly dueMs: number; readonly chunk: Buffer | undefined }[] = [];
  #bytes = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(source: Socket, target: Socket, link: Link) {
    this.#source = source;
    this.#target = target;
    this.#link = link;
    this.#unwatch = link.watch(() => this.#pump());
    source.on('data', (chunk: Buffer) => this.#take(chunk));
    source.on('end', () => this.#take(undefined));
    target.on('drain', () => this.#pump());
    this.#pump();
  }

  close(): void {
    this.#unwatch();
    clearTimeout(this.#timer);
  }

  #take(chunk: Buffer | undefined): void {
    this.#bytes += chunk?.length ?? 0;
    this.#waiting.push({ dueMs: performance.now() + this.#link.state.delayMs, chunk });
    this.#pump();
  }

  #pump(): void {
    clearTimeout(this.#timer);
    for (let next = this.#waiting[0]; next && !this.#link.state.isCut; next = this.#waiting[0]) {
      if (this.#target.destroyed || this.#target.writableNeedDrain) break;
      const leftMs = next.dueMs - performance.now();
      if (leftMs > 0) {
        this.#timer = setTimeout(() => this.#pump(), leftMs);
        break;
      }
      this.#waiting.shift();
      this.#bytes -= next.chunk?.length ?? 0;
      if (next.chunk) this.#target.write(next.chunk);
      else this.#target.end();
    }
    if (this.#bytes >= BYTES_MAX) this.#source.pause();
    else this.#source.resume();
  }
}
