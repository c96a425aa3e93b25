import { useEffect, useRef, useState } from 'preact/hooks';
import { session, viewerOf } from '../state/session.ts';
import { Store, useStore } from '../state/store.ts';
import { passingGaps, type Received, withLastKnown } from './last-known.ts';
import { ApiError, get } from './request.ts';

/** The pause between a response and the next poll. So a slow server never gets two polls at the same time. */
const POLL_MS = 5_000;
/** The most responses that are cached, so that a page which is opened again shows something at once. */
const RESPONSES_MAX = 32;
/** How long a response may be overdue before the page marks the previous one as out of date. */
const LATE_MS = 4_000;
/** How long the page waits for a response before it marks the cached one of an earlier visit as out of date. */
const LATE_MS_MIN = 1_000;

/** The state of a request. After a failure it has the error, and also the previous response if there was one. */
export interface Load<T> {
  readonly data: T | undefined;
  readonly error: unknown;
  /**
   * When `data` arrived, in Unix ms. It is set only if `data` is out of date, because a request has failed or is late.
   */
  readonly oldAtMs?: number | undefined;
}

const responses = new Map<string, Received<unknown>>();
const generation = new Store(0);

let viewer = viewerOf(session.value);
// The cache is cleared at each sign-in, so that no viewer gets what another one has seen.
session.subscribe((current) => {
  if (viewerOf(current) !== viewer) responses.clear();
  viewer = viewerOf(current);
});

interface State<T> {
  readonly key: string;
  readonly last: Received<T> | undefined;
  readonly error?: unknown;
  readonly isOld?: boolean;
}

/** Makes everything on the screen load again. Called after each change. */
export function reloadAll(): void {
  responses.clear();
  generation.set(generation.value + 1);
}

/**
 * Loads a path of the API, and again every `everyMs` (0: only once) while the tab is visible. Without a path it loads
 * nothing.
 */
export function useGet<T>(path: string | undefined, everyMs = POLL_MS): Load<T> {
  return useLoad(path, (signal) => get<T>(path ?? '', signal), everyMs);
}

/**
 * Like {@link useGet}, for any function that loads data. `key` identifies the data: with a new key, loading starts
 * anew.
 */
export function useLoad<T>(
  key: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  everyMs = POLL_MS,
): Load<T> {
  const [state, setState] = useState<State<T>>();
  const newest = useRef(load);
  newest.current = load;
  const changes = useStore(generation);
  useEffect(() => {
    if (key === undefined) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    let timer: number | undefined;
    const markOld = (failure?: { readonly error: unknown }): void =>
      setState((before) => ({
        ...(before?.key === key ? before : { key, last: kept<T>(key) }),
        ...failure,
        isOld: true,
      }));
    const settle = (outcome: { readonly data: T } | { readonly error: unknown }): void => {
      // Ignore a response that was requested before the user's last change. It can still arrive, because this effect is
      // cleaned up only a frame after the change.
      if (signal.aborted || changes !== generation.value) return;
      clearTimeout(timer);
      if ('data' in outcome) {
        const last = { data: withLastKnown(outcome.data, kept<T>(key)), atMs: Date.now() };
        remember(key, last);
        setState({ key, last });
      } else if (outcome.error instanceof ApiError && [403, 404].includes(outcome.error.status)) {
        // These errors are not temporary: the resource is gone, or the viewer may no longer see it. So the old data is
        // dropped.
        responses.delete(key);
        setState({ key, last: undefined, ...outcome });
      } else markOld(outcome);
      if (everyMs > 0) timer = setTimeout(askWhenVisible, everyMs);
    };
    const ask = (): void => {
      timer = setTimeout(() => markOld(), patienceMs(kept(key), everyMs));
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
  if (key === undefined) return { data: undefined, error: undefined };
  const { last, error, isOld }: State<T> = state?.key === key ? state : { key, last: kept(key) };
  return { data: last?.data, error, oldAtMs: isOld ? last?.atMs : undefined };
}

function patienceMs(last: Received<unknown> | undefined, everyMs: number): number {
  if (last !== undefined && Date.now() - last.atMs > everyMs + LATE_MS) return LATE_MS_MIN;
  // Wait longer if the last response lacked a part, because the server waits for that part each time. The page already
  // says that it is missing, and a second notice would blink.
  return passingGaps(last?.data).length > 0 ? 3 * LATE_MS : LATE_MS;
}

function kept<T>(key: string): Received<T> | undefined {
  return responses.get(key) as Received<T> | undefined;
}

function remember(key: string, response: Received<unknown>): void {
  responses.delete(key);
  responses.set(key, response);
  const [oldest] = responses.keys();
  if (responses.size > RESPONSES_MAX && oldest !== undefined) responses.delete(oldest);
}
