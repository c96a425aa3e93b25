import type { SessionInfo, SignIn } from '@moldau/console';
import { useState } from 'preact/hooks';
import { get, send } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { reloadAll } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { TextField } from '../parts/fields.tsx';
import { Page } from '../parts/page.tsx';
import { ErrorNote } from '../parts/states.tsx';
import { session, useSession } from '../state/session.ts';

/** Takes the place of every page while there is no session. The address stays, so a shared link opens afterwards. */
export function SignInPage() {
  const { title } = useSession();
  const [withToken, setWithToken] = useState(false);
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const [token, setToken] = useState('');
  const action = useAction();
  return (
    <>
      <img src="icon.svg" alt="" width="40" height="40" />
      <Page title={`Sign in to ${title || 'Moldau'}`}>
        <Card>
          <form
            class="stack"
            onSubmit={(event) => {
              event.preventDefault();
              action.run(() => signIn(withToken ? { token: token.trim() } : { user, password }));
            }}
          >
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
        </Card>
        <p class="muted small">Use your login of the cluster. The console then has your rights, and no others.</p>
      </Page>
    </>
  );
}

async function signIn(login: SignIn): Promise<void> {
  // The token against forged requests may have ended with the last session.
  session.set(await get<SessionInfo>('/session'));
  const signedIn = await send<SessionInfo>('POST', '/session', login);
  reloadAll();
  session.set(signedIn);
}
