import type { Message } from '@moldau/client';

/** Counts the transactions of a log by the header in which each record names its transaction. */
export class TransactionCounter {
  readonly #committed = new Set<string>();
  readonly #aborted = new Set<string>();

  /** A record that is visible with `read-committed`. Call it for all of these first. */
  committed(message: Pick<Message<string, string>, 'headers'>): void {
    this.#committed.add(nameOf(message));
  }

  /** A record that is visible with `read-uncommitted`. */
  written(message: Pick<Message<string, string>, 'headers'>): void {
    const name = nameOf(message);
    if (!this.#committed.has(name)) this.#aborted.add(name);
  }

  get counts(): { readonly committed: number; readonly aborted: number } {
    return { committed: this.#committed.size, aborted: this.#aborted.size };
  }
}

function nameOf({ headers }: Pick<Message<string, string>, 'headers'>): string {
  return new TextDecoder().decode(headers.find(({ name }) => name === 'transaction')?.value ?? undefined);
}
