import { useRef, useState } from 'preact/hooks';

/** Work that the user starts. */
export interface Action {
  /** Starts the work, unless the last one still runs: a double click changes things once. */
  run(work: () => Promise<unknown>): void;
  readonly busy: boolean;
  /** Why the last work failed; undefined if it did not. */
  readonly error: unknown;
}

/** Returns an action with its state. */
export function useAction(): Action {
  const [state, setState] = useState<Omit<Action, 'run'>>({ busy: false, error: undefined });
  const running = useRef(false);
  const end = (error: unknown): void => {
    running.current = false;
    setState({ busy: false, error });
  };
  return {
    ...state,
    run(work) {
      if (running.current) return;
      running.current = true;
      setState({ busy: true, error: undefined });
      Promise.resolve()
        .then(work)
        .then(() => end(undefined), end);
    },
  };
}
