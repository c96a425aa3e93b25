import type { Quorum } from '@moldau/gateway';
import { Badge } from '../parts/badge.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { Table } from '../parts/table.tsx';
import { formatCount, formatWord, NONE } from '../text/format.ts';

/** The voters of the metadata quorum, and how far each is behind the committed metadata. */
export function QuorumTable({ quorum, isOld }: { readonly quorum: Quorum; readonly isOld: boolean }) {
  const { epoch, commit_offset } = quorum;
  // An earlier response does not tell who leads now, or who still runs.
  const members = quorum.members.map((each) => (isOld ? { ...each, state: 'UNKNOWN' as const } : each));
  return (
    <Table
      title="Controllers"
      rows={members}
      rowKey={(member) => member.node_id}
      sortBy="Node"
      tools={
        <span class="muted small">
          Epoch {formatCount(epoch)} · offset {formatCount(commit_offset)}
        </span>
      }
      columns={[
        { title: 'Node', value: (member) => member.node_id },
        {
          title: 'Role',
          value: (member) => member.role,
          cell: ({ role, state }) =>
            role === 'LEADER' && state !== 'ACTIVE' ? (
              NONE
            ) : (
              <Badge tone={role === 'LEADER' ? 'info' : 'plain'}>{formatWord(role)}</Badge>
            ),
        },
        { title: 'State', value: (member) => member.state, cell: ({ state }) => <StateBadge state={state} /> },
        { title: 'Address', value: (member) => member.address },
        {
          title: 'Lag',
          kind: 'number',
          value: ({ log_end_offset: end, state }) =>
            end === null || state !== 'ACTIVE' ? null : Math.max(0, commit_offset - end),
        },
      ]}
    />
  );
}
