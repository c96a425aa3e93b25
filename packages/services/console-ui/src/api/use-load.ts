import { useEffect, useRef, useState } from 'preact/hooks';
import { Store, useStore } from '../state/store.ts';
import { get } from './request.ts';

/** Pause between a response and the next request. A slow server is therefore never asked twice at a time. */
const POLL_MS = 5_000;
/** Answers that are kept, so that a page which is opened again shows something at once. */
const RESPONSES_MAX = 32;

/** The newest answer. After a failure it has the error, and also the response before if there was one. */
export interface Load<T> {
  readonly data: T | undefined;
  readonly error: unknown;
}

const responses = new Map<string, unknown>();
const generation = new Store(0);

/** Makes everything on the screen load again. Called after each change. */
export function reloadAll(): void {
  responses.clear();
  generation.set(generation.value + 1);
}

/** Gets a path of the API, and again every `everyMs` (0: only once) while the tab is visible. No path, no request. */
export function useGet<T>(path: string | undefined, everyMs = POLL_MS): Load<T> {
  return useLoad(path, (signal) => get<T>(path ?? '', signal), everyMs);
}

/** Like {@link useGet} for any function. `key` names its result: a new key starts it anew. */
export function useLoad<T>(
  key: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  everyMs = POLL_MS,
): Load<T> {
  const [state, setState] = useState<Load<T> & { readonly key: string }>();
  const newest = useRef(load);
  newest.current = load;
  const changes = useStore(generation);
  useEffect(() => {
    if (key === undefined) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    let timer: number | undefined;
    const settle = (outcome: { readonly data: T } | { readonly error: unknown }): void => {
      // This effect is cleaned up a frame after a change, and a response from before the change may come in between.
      if (signal.aborted || changes !== generation.value) return;
      if ('data' in outcome) remember(key, outcome.data);
      setState((last) => ({ key, data: last?.key === key ? last.data : undefined, error: undefined, ...outcome }));
      if (everyMs > 0) timer = setTimeout(askWhenVisible, everyMs);
    };
    const ask = (): void => {
      newest.current(signal).then(
        (data) => settle({ data }),
        (error: unknown) => settle({ error }),
      );
    };
    const askWhenVisible = (): void => {
      if (document.hidden) document.addEventListener('visibilitychange', ask, { once: true, signal });
      else ask();
    };
    ask();
    return () => {
      controller.abort();
      clearTimeout(timer);
    };
  }, [key, everyMs, changes]);
  if (state !== undefined && state.key === key) return state;
  return { data: key === undefined ? undefined : (responses.get(key) as T | undefined), error: undefined };
}

function remember(key: string, response: unknown): void {
  responses.delete(key);
  responses.set(key, response);
  const [oldest] = responses.keys();
  if (responses.size > RESPONSES_MAX && oldest !== undefined) responses.delete(oldest);
}
