import { useRef, useState } from 'preact/hooks';

/** An asynchronous operation that the user starts, such as by a button, with its state. */
export interface Action {
  /** Starts the operation, unless it is still running, so that a double click changes things only once. */
  run(work: () => Promise<unknown>): void;
  readonly busy: boolean;
  /** Why the last run failed; undefined if it did not. */
  readonly error: unknown;
  /** Forgets the error, because the inputs that it was about have changed. */
  forget(): void;
}

/** Returns an action with its state. */
export function useAction(): Action {
  const [state, setState] = useState<Pick<Action, 'busy' | 'error'>>({ busy: false, error: undefined });
  const running = useRef(false);
  const end = (error: unknown): void => {
    running.current = false;
    setState({ busy: false, error });
  };
  return {
    ...state,
    forget: () => setState((last) => (last.error === undefined ? last : { ...last, error: undefined })),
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
