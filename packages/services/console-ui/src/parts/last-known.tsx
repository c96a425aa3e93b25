import { createContext } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Ago } from './time.tsx';

/**
 * Whether the list around a component may be missing rows. The component must then not show a count, or say that the
 * list is empty.
 */
export const LacksRows = createContext(false);

/** Shows the age of a value that is out of date. The age keeps growing while no response comes. */
export function LastKnown({ atMs }: { readonly atMs: number }) {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return (
    <span class="badge warn last-known">
      as of <Ago timeMs={atMs} nowMs={nowMs} />
    </span>
  );
}
