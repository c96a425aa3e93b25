import type { SessionInfo, SignIn } from '@moldau/console';
import { useState } from 'preact/hooks';
import { get, send } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { reloadAll, useGet } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { TextField } from '../parts/fields.tsx';
import { Page } from '../parts/page.tsx';
import { ErrorNote, Note } from '../parts/states.tsx';
import { session, useSession } from '../state/session.ts';
import { visible } from '../text/visible.ts';

/**
 * The form to sign in, which replaces every page while there is no session. The address is kept, so that a shared link
 * opens after the sign-in.
 */
export function SignInPage() {
  const { title, sso } = useSession();
  const [withLogin, setWithLogin] = useState(false);
  return (
    <>
      <img src="icon.svg" alt="" width="40" height="40" />
      <Page title={`Sign in to ${title || 'Moldau'}`}>
        <Card>
          <div class="stack">
            {sso && !withLogin ? <SingleSignOn provider={sso.provider} /> : <LoginForm />}
            {sso?.is_only === false && (
              <Button look="quiet" onClick={() => setWithLogin(!withLogin)}>
                {withLogin ? 'Use single sign-on' : 'Use a login of the cluster'}
              </Button>
            )}
          </div>
        </Card>
        <p class="muted small">The console has your rights in the cluster, and no others.</p>
      </Page>
    </>
  );
}

function SingleSignOn({ provider }: { readonly provider: string }) {
  const action = useAction();
  // Load the session again, because after a 401 only the server knows why it has ended.
  const sso = useGet<SessionInfo>('/session', 0).data?.sso;
  return (
    <>
      <ErrorNote error={action.error ?? sso?.reason ?? undefined} />
      <p class="muted">
        You sign in at <strong>{provider}</strong>, and come back to this page.
      </p>
      <Button look="primary" icon="key" disabled={action.busy} onClick={() => action.run(goToProvider)}>
        Continue with single sign-on
      </Button>
    </>
  );
}

function LoginForm() {
  const [withToken, setWithToken] = useState(false);
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const [token, setToken] = useState('');
  const action = useAction();
  // Load the session again, because after a 401 only the server knows why it has ended.
  const reason = useGet<SessionInfo>('/session', 0).data?.end_reason;
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        action.run(() => signIn(withToken ? { token: token.trim() } : { user, password }));
      }}
    >
      {reason && <Note tone="warn">You were signed out: {visible(reason)}.</Note>}
      {withToken ? (
        <TextField
          label="Token"
          type="password"
          hint="An access token of your identity provider."
          required
          value={token}
          onChange={setToken}
        />
      ) : (
        <>
          <TextField label="User" autocomplete="username" required value={user} onChange={setUser} />
          <TextField
            label="Password"
            type="password"
            autocomplete="current-password"
            required
            value={password}
            onChange={setPassword}
          />
        </>
      )}
      <ErrorNote error={action.error} />
      <Button look="primary" disabled={action.busy}>
        Sign in
      </Button>
      <Button look="quiet" onClick={() => setWithToken(!withToken)}>
        {withToken ? 'Use a password' : 'Use a token'}
      </Button>
    </form>
  );
}

async function goToProvider(): Promise<void> {
  const current = await get<SessionInfo>('/session');
  session.set(current);
  // Go to the identity provider only if no other tab has signed in meanwhile.
  if (!current.is_signed_in)
    location.assign((await send<{ url: string }>('POST', '/sso', { address: location.href })).url);
}

async function signIn(login: SignIn): Promise<void> {
  // Get a current CSRF token first, because the old one may have expired with the last session.
  session.set(await get<SessionInfo>('/session'));
  const signedIn = await send<SessionInfo>('POST', '/session', login);
  reloadAll();
  session.set(signedIn);
}
