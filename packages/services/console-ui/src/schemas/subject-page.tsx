import type { SchemaVersion } from '@moldau/console';
import { send } from '../api/request.ts';
import { onSchemas } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Card } from '../parts/card.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { SelectField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { ErrorNote, Loaded } from '../parts/states.tsx';
import { Stat, Stats } from '../parts/stats.tsx';
import { Table } from '../parts/table.tsx';
import { link, queryOf } from '../state/address.ts';
import { navigate, setQuery } from '../state/navigation.ts';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { NONE, pluralize } from '../text/format.ts';
import { NoRegistry } from './no-registry.tsx';
import { RegisterSchema } from './register-schema.tsx';
import { expectedVersions, FORMATS, SCHEMAS_POLL_MS, subjectPath } from './registry-api.ts';
import { RuleStat } from './rules.tsx';
import { SchemaText, textOf } from './schema-text.tsx';

const STILL_DECODED = 'Consumers can still get the schemas by their ids, so old records stay readable.';

/**
 * The page of one subject. It shows a version of the schema, alone or compared with another. The page's address names
 * both versions.
 */
export function SubjectPage({ name, query }: PageProps) {
  const { has_registry } = useSession();
  const path = subjectPath(name);
  const load = useGet<readonly number[]>(has_registry ? `${path}/versions` : undefined, SCHEMAS_POLL_MS);
  const live = load.data ?? [];
  const versions = live.map(String).toReversed();
  const chosen = (parameter: string): string | undefined =>
    versions.find((version) => version === query.get(parameter));
  const version = chosen('version') ?? versions[0];
  const other = chosen('compare');
  const shown = useGet<SchemaVersion>(version && `${path}/versions/${version}`, 0);
  const compared = useGet<SchemaVersion>(other && `${path}/versions/${other}`, 0);
  const remove = async (below: string): Promise<string> => {
    await send(
      'DELETE',
      path + below + (below === '' ? expectedVersions(live) : queryOf({ expected_id: shown.data?.id })),
    );
    if (below === '' || versions.length === 1) navigate('#/schemas');
    return below === '' ? `Deleted the subject ${name}.` : `Deleted version ${version}.`;
  };
  const options = versions.map((each) => [each, `Version ${each}`] as const);
  return (
    <Page
      title={name}
      parent={{ label: 'Schemas', href: '#/schemas' }}
      actions={
        version && (
          <>
            <ChangeButton
              needs={onSchemas('CREATE')}
              disabled={shown.data === undefined}
              dialog={(close) => <RegisterSchema from={shown.data} versions={live} onClose={close} />}
            >
              New version
            </ChangeButton>
            <ConfirmButton
              needs={onSchemas('ALTER_CONFIGS')}
              danger
              text="Delete version"
              disabled={shown.data === undefined}
              question={`Delete version ${version} of ${name}?`}
              onConfirm={() => remove(`/versions/${version}`)}
            >
              New versions are no longer compared with it. {STILL_DECODED}
            </ConfirmButton>
            <ConfirmButton
              needs={onSchemas('ALTER_CONFIGS')}
              danger
              text="Delete subject"
              question={`Delete the subject ${name}?`}
              onConfirm={() => remove('')}
            >
              The subject is deleted with {pluralize(versions.length, 'version')}. Producers that look it up fail.{' '}
              {STILL_DECODED}
            </ConfirmButton>
          </>
        )
      }
    >
      {has_registry ? (
        <Loaded load={load}>
          {() => (
            <>
              <Stats>
                <Stat label="Format">{shown.data === undefined ? NONE : FORMATS[shown.data.schemaType ?? 'AVRO']}</Stat>
                <Stat label="Schema id">{shown.data?.id ?? NONE}</Stat>
                <RuleStat rule="Compatibility" subject={name} />
                <RuleStat rule="Mode" subject={name} />
              </Stats>
              <Card>
                <div class="fields narrow">
                  <SelectField
                    label="Show"
                    options={options}
                    value={version ?? ''}
                    onChange={(each) => setQuery({ version: each })}
                  />
                  <SelectField
                    label="Changes since"
                    options={[['', 'No comparison'], ...options]}
                    value={other ?? ''}
                    onChange={(each) => setQuery({ compare: each })}
                  />
                </div>
                <ErrorNote error={compared.error} />
                <Loaded load={shown}>
                  {(schema) => <SchemaText text={textOf(schema)} before={compared.data && textOf(compared.data)} />}
                </Loaded>
              </Card>
              {shown.data && <References schema={shown.data} />}
            </>
          )}
        </Loaded>
      ) : (
        <NoRegistry />
      )}
    </Page>
  );
}

function References({ schema: { references = [] } }: { readonly schema: SchemaVersion }) {
  if (references.length === 0) return null;
  return (
    <Table
      title="References"
      rows={references}
      rowKey={(reference) => reference.name}
      columns={[
        { title: 'Name', value: (reference) => reference.name, cell: (reference) => <Name>{reference.name}</Name> },
        {
          title: 'Subject',
          value: (reference) => reference.subject,
          cell: ({ subject, version }) => (
            <Name href={link`/schemas/${subject}` + queryOf({ version })}>{subject}</Name>
          ),
        },
        { title: 'Version', kind: 'number', value: (reference) => reference.version },
      ]}
    />
  );
}
