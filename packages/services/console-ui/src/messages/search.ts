import { keyParameters, type SearchQuery, scanParameters } from '../api/search-query.ts';
import type { Query } from '../state/address.ts';
import { Store } from '../state/store.ts';
import { keyPage } from './key-page.ts';
import { scanEvents } from './scan-events.ts';
import {
  afterEvent,
  afterKeyPage,
  continueSearch,
  firstState,
  type SearchState,
  setSearchPaused,
} from './search-state.ts';

/** The shortest time between two updates of the progress, so that the page stays responsive during a fast scan. */
const DRAW_MS = 100;

/** One search, which may take several requests. It can be continued after each one, until the server says `done`. */
export class Search {
  readonly shown: Store<SearchState>;
  readonly #topic: string;
  readonly #parameters: Query;
  readonly #isNewestFirst: boolean;
  /** Undefined if the search needs a scan. */
  #keyParameters: Query | undefined;
  #state: SearchState;
  #request = new AbortController();
  #drawing: number | undefined;

  constructor(topic: string, query: SearchQuery) {
    this.#topic = topic;
    this.#parameters = scanParameters(query);
    this.#keyParameters = keyParameters(query);
    this.#isNewestFirst = query.order === 'newest';
    this.#state = firstState(query.order === 'live');
    this.shown = new Store(this.#state);
  }

  /** Starts the search, or continues it where it has stopped. */
  run(): void {
    this.#request.abort();
    this.#request = new AbortController();
    const { signal } = this.#request;
    this.#show(continueSearch(this.#state));
    this.#follow(signal).catch((error: unknown) => {
      if (!signal.aborted) this.#show({ ...this.#state, phase: 'broken', error });
    });
  }

  stop(): void {
    this.#request.abort();
    this.#show({ ...this.#state, phase: 'halted' });
  }

  pause(isPaused: boolean): void {
    this.#show(setSearchPaused(this.#state, isPaused));
  }

  async #follow(signal: AbortSignal): Promise<void> {
    if (this.#keyParameters !== undefined) {
      const page = await keyPage(this.#topic, { ...this.#keyParameters, after: this.#state.cursor }, signal);
      if (signal.aborted) return;
      if (page !== undefined) return this.#show(afterKeyPage(this.#state, page, this.#isNewestFirst));
      this.#keyParameters = undefined;
    }
    for await (const event of scanEvents(this.#topic, { ...this.#parameters, cursor: this.#state.cursor }, signal)) {
      if (signal.aborted) return;
      this.#state = afterEvent(this.#state, event);
      this.#drawing ??= setTimeout(() => this.#show(this.#state), DRAW_MS);
    }
    if (signal.aborted) return;
    if (this.#state.isLive && this.#state.phase === 'seconds') this.run();
    else this.#show(this.#state);
  }

  #show(state: SearchState): void {
    clearTimeout(this.#drawing);
    this.#drawing = undefined;
    this.#state = state;
    this.shown.set(state);
  }
}
