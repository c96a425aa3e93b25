import type { ResourceList, SetPasswordRequest, UserData } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { TextField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { SlipBadge } from '../parts/slip-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { TeamMembers } from './team-members.tsx';

/** The users that log in with a password, and the stored members of teams. */
export function UsersPage() {
  const load = useGet<ResourceList<UserData>>(`${CLUSTER}/users`);
  const mayChange = useMay();
  return (
    <Page
      title="Users"
      actions={
        load.data && (
          <ChangeButton look="primary" icon="plus" dialog={(close) => <SetPassword onClose={close} />}>
            Create user
          </ChangeButton>
        )
      }
    >
      <Loaded load={load}>
        {({ data }) => (
          <Table
            title="Users with a password"
            rows={data}
            rowKey={(user) => user.user_name}
            sortBy="Name"
            empty={<Empty title="No users">Those who log in with a certificate or a token need no entry here.</Empty>}
            columns={[
              {
                title: 'Name',
                value: (user) => user.user_name,
                cell: (user) => (
                  <>
                    <Name>{user.user_name}</Name>
                    <SlipBadge problem={user.problem} />
                  </>
                ),
              },
              { title: 'Mechanisms', value: (user) => user.credentials.map(({ mechanism }) => mechanism).join(', ') },
              {
                title: 'Rights',
                cell: ({ user_name }) => <a href={`#/acls${queryOf({ principal: `User:${user_name}` })}`}>ACLs</a>,
              },
              mayChange && { title: 'Actions', kind: 'actions', cell: (user) => <Actions user={user} /> },
            ]}
          />
        )}
      </Loaded>
      {load.data && <TeamMembers />}
    </Page>
  );
}

/** Returns the API path of a user. The name is in the query, because a path cannot have the names `.` and `..`. */
function userPath(name: string, expected_version?: string): string {
  return `${CLUSTER}/users/-${queryOf({ name, expected_version })}`;
}

function Actions({ user: { user_name: name, version } }: { readonly user: UserData }) {
  const isSelf = useSession().user === name;
  return (
    <>
      <ChangeButton
        look="quiet"
        label={`Set password of ${name}`}
        dialog={(close) => <SetPassword user={name} onClose={close} />}
      >
        Set password
      </ChangeButton>
      <ConfirmButton
        look="quiet"
        danger
        text="Delete"
        label={`Delete ${name}`}
        question={`Delete the user ${name}?`}
        onConfirm={() => send('DELETE', userPath(name, version)).then(() => `Deleted the user ${name}.`)}
      >
        Its connections end, and its tokens, Allow ACLs and team memberships are deleted. Deny ACLs and quotas stay.
        {isSelf && <strong> You are signed in as this user.</strong>}
      </ConfirmButton>
    </>
  );
}

interface SetPasswordProps {
  /** The user whose password is set; undefined for a new user. */
  readonly user?: string;
  readonly onClose: () => void;
}

function SetPassword({ user, onClose }: SetPasswordProps) {
  const [name, setName] = useState(user ?? '');
  const [password, setPassword] = useState('');
  const [repeated, setRepeated] = useState('');
  const save = async (): Promise<string> => {
    if (password !== repeated) throw new Error('The two passwords differ. Type them again.');
    await send('PUT', userPath(name), { password, expected_exists: user !== undefined } satisfies SetPasswordRequest);
    return user === undefined ? `Created the user ${name}.` : `Set the password of ${name}.`;
  };
  return (
    <FormDialog
      title={user === undefined ? 'Create a user' : `Set the password of ${user}`}
      submit="Save"
      onSubmit={save}
      onClose={onClose}
    >
      {user === undefined ? (
        <TextField label="Name" hint="ACLs give the user its rights." required value={name} onChange={setName} />
      ) : (
        <p>The old password stops working. Give the new one to all clients of this user.</p>
      )}
      <TextField
        label="Password"
        type="password"
        autocomplete="new-password"
        required
        value={password}
        onChange={setPassword}
      />
      <TextField
        label="Password again"
        type="password"
        autocomplete="new-password"
        required
        value={repeated}
        onChange={setRepeated}
      />
    </FormDialog>
  );
}
