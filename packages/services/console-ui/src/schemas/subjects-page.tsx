import { nameSlip } from '@moldau/base';
import type { SchemaVersion } from '@moldau/console';
import { get, send } from '../api/request.ts';
import { onSchemas } from '../api/rights.ts';
import { useLoad } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { SlipBadge } from '../parts/slip-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { link } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { formatCount } from '../text/format.ts';
import { NoRegistry } from './no-registry.tsx';
import { RegisterSchema } from './register-schema.tsx';
import { FORMATS, SCHEMAS_POLL_MS, subjectPath } from './registry-api.ts';
import { RuleStat } from './rules.tsx';

interface Subjects {
  /** The subjects that are not deleted. `latest` is missing if the registry has truncated its list of schemas. */
  readonly live: readonly { readonly subject: string; readonly latest: SchemaVersion | undefined }[];
  readonly deleted: readonly string[];
}

/** The subjects of the schema registry. */
export function SubjectsPage() {
  const { has_registry } = useSession();
  const load = useLoad(has_registry ? 'subjects' : undefined, loadSubjects, SCHEMAS_POLL_MS);
  return (
    <Page
      title="Schemas"
      actions={
        load.data && (
          <ChangeButton
            needs={onSchemas('CREATE')}
            look="primary"
            icon="plus"
            dialog={(close) => <RegisterSchema onClose={close} />}
          >
            Register schema
          </ChangeButton>
        )
      }
    >
      {has_registry ? <Loaded load={load}>{(subjects) => <Tables subjects={subjects} />}</Loaded> : <NoRegistry />}
    </Page>
  );
}

async function loadSubjects(signal: AbortSignal): Promise<Subjects> {
  // Load the list with the deleted subjects first, so that a subject which is registered meanwhile does not look
  // deleted.
  const all = await get<string[]>('/registry/subjects?deleted=true', signal);
  const [names, schemas] = await Promise.all([
    get<string[]>('/registry/subjects', signal),
    get<SchemaVersion[]>('/registry/schemas?latestOnly=true', signal),
  ]);
  const latest = new Map(schemas.map((schema) => [schema.subject, schema]));
  const live = new Set(names);
  return {
    live: names.map((subject) => ({ subject, latest: latest.get(subject) })),
    deleted: all.filter((subject) => !live.has(subject)),
  };
}

function Tables({ subjects: { live, deleted } }: { readonly subjects: Subjects }) {
  const formatOf = ({ latest }: Subjects['live'][number]): string | undefined =>
    latest && FORMATS[latest.schemaType ?? 'AVRO'];
  return (
    <>
      <Stats>
        <Stat label="Subjects">{formatCount(live.length)}</Stat>
        <RuleStat rule="Compatibility" />
        <RuleStat rule="Mode" />
      </Stats>
      <Table
        title="All subjects"
        rows={live}
        rowKey={(row) => row.subject}
        sortBy="Subject"
        empty={
          <Empty title="No subjects">
            The schemas of the values of a topic are usually in the subject TOPIC-value.
          </Empty>
        }
        columns={[
          {
            title: 'Subject',
            value: (row) => row.subject,
            cell: ({ subject }) => (
              <>
                <Name href={link`/schemas/${subject}`}>{subject}</Name>
                <SlipBadge problem={nameSlip('subject', subject)} />
              </>
            ),
          },
          { title: 'Format', value: formatOf, cell: (row) => row.latest && <Badge>{formatOf(row)}</Badge> },
          { title: 'Latest version', kind: 'number', value: (row) => row.latest?.version },
          { title: 'Schema id', kind: 'number', value: (row) => row.latest?.id, cell: (row) => row.latest?.id },
        ]}
      />
      {deleted.length > 0 && (
        <Table
          title="Deleted subjects"
          rows={deleted}
          rowKey={(subject) => subject}
          columns={[
            { title: 'Subject', value: (subject) => subject, cell: (subject) => <Name>{subject}</Name> },
            { title: 'Actions', kind: 'actions', cell: (subject) => <Purge subject={subject} /> },
          ]}
        />
      )}
    </>
  );
}

function Purge({ subject }: { readonly subject: string }) {
  if (useSession().is_masking) return null;
  return (
    <ConfirmButton
      needs={onSchemas('ALTER_CONFIGS')}
      look="quiet"
      danger
      text="Delete permanently"
      label={`Delete permanently: ${subject}`}
      question={`Delete ${subject} permanently?`}
      onConfirm={() =>
        send('DELETE', `${subjectPath(subject)}?permanent=true`).then(() => `Deleted ${subject} permanently.`)
      }
    >
      The registry forgets the schemas that only this subject has. Records that were written with them can no longer be
      decoded. This cannot be undone.
    </ConfirmButton>
  );
}
