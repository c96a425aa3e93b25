import type { Quorum } from '@moldau/gateway';
import { Badge } from '../parts/badge.tsx';
import { Table } from '../parts/table.tsx';
import { formatCount, formatWord } from '../text/format.ts';

/** The voters of the metadata quorum, and how far each is behind the committed metadata. */
export function QuorumTable({ quorum: { members, epoch, commit_offset } }: { readonly quorum: Quorum }) {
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
          cell: ({ role }) => <Badge tone={role === 'LEADER' ? 'info' : 'plain'}>{formatWord(role)}</Badge>,
        },
        { title: 'Address', value: (member) => member.address },
        {
          title: 'Lag',
          kind: 'number',
          value: ({ log_end_offset: end }) => (end === null ? null : Math.max(0, commit_offset - end)),
        },
      ]}
    />
  );
}
