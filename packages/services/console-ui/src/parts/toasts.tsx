import { useEffect } from 'preact/hooks';
import { Store, useStore } from '../state/store.ts';
import { visible } from '../text/visible.ts';

const SHOWN_MS = 6_000;

const newest = new Store<{ readonly text: string } | undefined>(undefined);

/** Says for a few seconds that something was done. Errors do not belong here: they stay where they happened. */
export function announce(text: string): void {
  newest.set({ text });
}

/** The live region of {@link announce}. */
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
