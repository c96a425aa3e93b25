import { useRef, useState } from 'preact/hooks';

/** An asynchronous operation that the user starts, such as by a button, with its state. */
export interface Action {
  /** Starts the operation, unless it is still running, so that a double click changes things only once. */
  run(work: () => Promise<unknown>): void;
  readonly busy: boolean;
  /** Why the last run failed; undefined if it did not. */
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
