import { useEffect } from 'preact/hooks';
import { Store, useStore } from '../state/store.ts';
import { visible } from '../text/visible.ts';

const SHOWN_MS = 6_000;

const newest = new Store<{ readonly text: string } | undefined>(undefined);

/** Shows for a few seconds that something was done. Errors do not belong here: they are shown where they happened. */
export function announce(text: string): void {
  newest.set({ text });
}

/** The area in which {@link announce} shows its messages. Screen readers read them out. */
export function Toasts() {
  const toast = useStore(newest);
  useEffect(() => {
    if (toast === undefined) return undefined;
    const timer = setTimeout(() => newest.set(undefined), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [toast]);
  return (
    <div class="toasts" role="status">
      {toast && <p>{visible(toast.text)}</p>}
    </div>
  );
}
