import type { CancelRequest, PartialList, PartitionOutcomes, ReassignmentProgress } from '@moldau/gateway';
import { countDone } from '../api/outcomes.ts';
import { CLUSTER, call, send } from '../api/request.ts';
import { useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { ChangeButton } from '../parts/dialog.tsx';
import { Gaps } from '../parts/gaps.tsx';
import { Meter } from '../parts/meter.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { PlannedDialog } from '../parts/planned-dialog.tsx';
import { Replicas } from '../parts/replicas.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { link } from '../state/address.ts';
import { formatBytes, NONE } from '../text/format.ts';
import { Reassign } from './reassign.tsx';

const PROGRESS_POLL_MS = 2_000;

/** The page of the partitions that are being reassigned now. */
export function ReassignmentsPage() {
  const load = useGet<PartialList<ReassignmentProgress>>(`${CLUSTER}/reassignments`, PROGRESS_POLL_MS);
  return (
    <Page
      title="Reassignments"
      actions={
        <ChangeButton look="primary" icon="plus" dialog={(close) => <Reassign plan="BALANCE" onClose={close} />}>
          Plan a reassignment
        </ChangeButton>
      }
    >
      <Loaded load={load}>
        {({ data, gaps }) => (
          <>
            <Moves moves={data} />
            <Gaps gaps={gaps} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Moves({ moves }: { readonly moves: readonly ReassignmentProgress[] }) {
  const mayChange = useMay();
  return (
    <Table
      title="Moving partitions"
      rows={moves}
      rowKey={nameOf}
      sortBy="Partition"
      tools={
        moves.length > 1 && (
          <ChangeButton
            danger
            dialog={(close) => <Undo title="Undo all moves?" submit="Undo all" moves={moves} onClose={close} />}
          >
            Undo all
          </ChangeButton>
        )
      }
      empty={
        <Empty title="No partition is moving">
          A reassignment copies partitions to other brokers while clients go on using them.
        </Empty>
      }
      columns={[
        {
          title: 'Partition',
          value: nameOf,
          cell: (move) => <Name href={link`/topics/${move.topic_name}/partitions`}>{nameOf(move)}</Name>,
        },
        {
          title: 'Progress',
          value: shareOf,
          cell: (move) => {
            const share = shareOf(move);
            return share === undefined ? NONE : <Meter label={`Progress of ${nameOf(move)}`} share={share} />;
          },
        },
        {
          title: 'Target',
          cell: (move) => (
            <Replicas
              ids={move.target_replicas}
              mark={(id) => (move.adding_replicas.includes(id) ? ['info', 'being added'] : undefined)}
            />
          ),
        },
        { title: 'Adding', cell: (move) => move.adding_replicas.join(', ') || NONE },
        { title: 'Removing', cell: (move) => move.removing_replicas.join(', ') || NONE },
        {
          title: 'Size',
          kind: 'number',
          value: (move) => move.size_bytes,
          cell: (move) => formatBytes(move.size_bytes),
        },
        {
          title: 'Left to copy',
          kind: 'number',
          value: (move) => move.left_bytes,
          cell: (move) => formatBytes(move.left_bytes),
        },
        mayChange && {
          title: 'Actions',
          kind: 'actions',
          cell: (move) => (
            <ChangeButton
              look="quiet"
              danger
              label={`Undo the move of ${nameOf(move)}`}
              dialog={(close) => (
                <Undo title={`Undo the move of ${nameOf(move)}?`} submit="Undo" moves={[move]} onClose={close} />
              )}
            >
              Undo
            </ChangeButton>
          ),
        },
      ]}
    />
  );
}

function nameOf({ topic_name, partition_id }: ReassignmentProgress): string {
  return `${topic_name}/${partition_id}`;
}

function shareOf({ size_bytes, left_bytes, adding_replicas }: ReassignmentProgress): number | undefined {
  const totalBytes = (size_bytes ?? 0) * adding_replicas.length;
  return totalBytes === 0 || left_bytes === null ? undefined : 1 - left_bytes / totalBytes;
}

interface UndoProps {
  readonly title: string;
  readonly submit: string;
  readonly moves: readonly ReassignmentProgress[];
  readonly onClose: () => void;
}

/** The dialog that cancels exactly the moves that were shown. */
function Undo({ moves, ...dialog }: UndoProps) {
  const path = `${CLUSTER}/reassignments:cancel`;
  const partitions: CancelRequest['partitions'] = moves.map(
    ({ topic_name, partition_id, topic_id, target_replicas }) => ({
      topic_name,
      partition_id,
      expected_topic_id: topic_id,
      expected_replicas: target_replicas,
    }),
  );
  return (
    <PlannedDialog
      {...dialog}
      danger
      inputs={[path, JSON.stringify(partitions)]}
      plan={(signal) => call(path, { method: 'POST', body: { partitions, validate_only: true }, signal })}
      onSubmit={async () =>
        `Undid the move of ${countDone(await send<PartitionOutcomes>('POST', path, { partitions }))}.`
      }
    />
  );
}
