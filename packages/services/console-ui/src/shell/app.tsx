import type { SessionInfo } from '@moldau/console';
import { useLayoutEffect } from 'preact/hooks';
import { useGet } from '../api/use-load.ts';
import { Loaded } from '../parts/states.tsx';
import { Toasts } from '../parts/toasts.tsx';
import { followLocation } from '../state/navigation.ts';
import { session, viewerOf } from '../state/session.ts';
import { useStore } from '../state/store.ts';
import { Menu } from './menu.tsx';
import { Router } from './router.tsx';
import { SignInPage } from './sign-in-page.tsx';

/**
 * The pause between polls of the session. After a restart, the console may have other options, and has a new CSRF
 * token.
 */
const SESSION_POLL_MS = 15_000;

/** The whole console. */
export function App() {
  useLayoutEffect(followLocation, []);
  const load = useGet<SessionInfo>('/session', SESSION_POLL_MS);
  useLayoutEffect(() => {
    // Stay signed in if only this instance of the console does not know the session. It may still work on the others.
    if (load.data?.sso?.is_session_unknown && session.value?.is_signed_in) return;
    if (load.data !== undefined) session.set(load.data);
  }, [load.data]);
  const current = useStore(session);
  if (current === undefined || !current.is_signed_in) {
    return (
      <main class="sign-in">{current === undefined ? <Loaded load={load}>{() => null}</Loaded> : <SignInPage />}</main>
    );
  }
  return (
    <div class="app" key={viewerOf(current)}>
      <button type="button" class="button skip" onClick={() => document.querySelector('h1')?.focus()}>
        Skip to the content
      </button>
      <Menu />
      <main>
        <Router />
      </main>
      <Toasts />
    </div>
  );
}
