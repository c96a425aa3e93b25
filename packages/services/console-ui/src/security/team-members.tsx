import type { AlterTeamRequest, ResourceList, TeamMemberData } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { ApiError, CLUSTER, send } from '../api/request.ts';
import { useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { TextField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';

/** The table of the memberships that the cluster stores. */
export function TeamMembers() {
  const load = useGet<ResourceList<TeamMemberData>>(`${CLUSTER}/team-members`);
  const { protocol } = useSession();
  const mayChange = useMay() && protocol === 'grpc';
  // Apache Kafka has no teams.
  if (load.error instanceof ApiError && load.error.status === 501) return null;
  return (
    <Loaded load={load}>
      {({ data }) => (
        <Table
          title="Stored members of teams"
          rows={data}
          rowKey={(member) => queryOf(member)}
          sortBy="Team"
          tools={
            mayChange && (
              <ChangeButton icon="plus" dialog={(close) => <AddMember onClose={close} />}>
                Add member
              </ChangeButton>
            )
          }
          empty={
            <Empty title="No members">
              An ACL names a team as Group:NAME. Those whose token names the team need no entry here.
            </Empty>
          }
          columns={[
            { title: 'Team', value: (member) => member.team_name, cell: (member) => <Name>{member.team_name}</Name> },
            { title: 'User', value: (member) => member.user_name, cell: (member) => <Name>{member.user_name}</Name> },
            {
              title: 'Rights',
              cell: ({ team_name }) => (
                <a href={`#/acls${queryOf({ principal: `Group:${team_name}` })}`}>ACLs of the team</a>
              ),
            },
            mayChange && { title: 'Actions', kind: 'actions', cell: (member) => <RemoveMember {...member} /> },
          ]}
        />
      )}
    </Loaded>
  );
}

function change(verb: 'add' | 'remove', { team_name, user_name }: TeamMemberData): Promise<unknown> {
  return send('POST', `${CLUSTER}/team-members:${verb}`, {
    team_name,
    user_names: [user_name],
  } satisfies AlterTeamRequest);
}

function AddMember({ onClose }: { readonly onClose: () => void }) {
  const [team, setTeam] = useState('');
  const [user, setUser] = useState('');
  const add = () =>
    change('add', { team_name: team, user_name: user }).then(() => `Added ${user} to the team ${team}.`);
  return (
    <FormDialog title="Add a member" submit="Add" onSubmit={add} onClose={onClose}>
      <TextField label="Team" hint="A new name makes a new team." required value={team} onChange={setTeam} />
      <TextField label="User" required value={user} onChange={setUser} />
    </FormDialog>
  );
}

function RemoveMember(member: TeamMemberData) {
  const what = `${member.user_name} from the team ${member.team_name}`;
  return (
    <ConfirmButton
      look="quiet"
      danger
      text="Remove"
      label={`Remove ${what}`}
      question={`Remove ${what}?`}
      onConfirm={() => change('remove', member).then(() => `Removed ${what}.`)}
    >
      The ACLs of the team stop applying to this user at once, also those that deny.
    </ConfirmButton>
  );
}
