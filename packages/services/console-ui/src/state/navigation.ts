import { useMemo } from 'preact/hooks';
import { type Address, parseAddress, type Query, queryOf } from './address.ts';
import { Store, useStore } from './store.ts';

const fragment = new Store(location.hash);

/**
 * Tracks the page's address as the user follows links, or goes back and forward. Returns a function that stops the
 * tracking.
 */
export function followLocation(): () => void {
  const update = (): void => fragment.set(location.hash);
  addEventListener('hashchange', update);
  update();
  return () => removeEventListener('hashchange', update);
}

/** Returns the current address. */
export function useAddress(): Address {
  const current = useStore(fragment);
  return useMemo(() => parseAddress(current), [current]);
}

/** Opens a page. With `replace`, it replaces the current page in the browser's history. */
export function navigate(href: string, { replace = false } = {}): void {
  history[replace ? 'replaceState' : 'pushState'](null, '', href);
  fragment.set(location.hash);
}

/** Changes these parameters of the current address, and keeps the others. The page stays, and so does the focus. */
export function setQuery(changes: Query): void {
  const [path = ''] = location.hash.split('?');
  const query = { ...Object.fromEntries(parseAddress(location.hash).query), ...changes };
  navigate(`${path || '#/'}${queryOf(query)}`, { replace: true });
}
