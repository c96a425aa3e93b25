import { send } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { Button } from '../parts/button.tsx';
import { Name } from '../parts/name.tsx';
import { ErrorNote, Note } from '../parts/states.tsx';
import { useSession } from '../state/session.ts';
import { sentence } from '../text/visible.ts';

/** Shows the user's name, the button to sign out, and the version of the console. */
export function SessionSummary() {
  const { user, needs_sign_in, version, sso } = useSession();
  const action = useAction();
  const signOut = async (): Promise<void> => {
    await send('DELETE', '/session');
    // Reload the page, so that nothing that this user has seen stays in memory.
    location.reload();
  };
  return (
    <>
      {needs_sign_in && (
        <div class="row apart">
          <Name>{user ?? 'Signed in'}</Name>
          <Button look="quiet" onClick={() => action.run(signOut)}>
            Sign out
          </Button>
        </div>
      )}
      {sso?.sharing_problem && (
        <Note tone="warn">
          <details>
            <summary>Sessions are not saved</summary>
            {sentence(sso.sharing_problem)}
          </details>
        </Note>
      )}
      <ErrorNote error={action.error} />
      <p class="muted small">Console {version}</p>
    </>
  );
}
