import type { AlterQuotasRequest, QuotaData, ResourceList } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { CLUSTER, send } from '../api/request.ts';
import { onCluster, useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Name } from '../parts/name.tsx';
import { Page } from '../parts/page.tsx';
import { SlipBadge } from '../parts/slip-badge.tsx';
import { Empty, Loaded } from '../parts/states.tsx';
import { type Column, Table } from '../parts/table.tsx';
import { formatByteRate, NONE } from '../text/format.ts';

type Entity = QuotaData['entity'];
type EntityType = Entity[number]['type'];

const TYPES: Readonly<Record<EntityType, string>> = { user: 'User', 'client-id': 'Client id', ip: 'IP address' };
const SCOPES = {
  User: ['user'],
  'Client id': ['client-id'],
  'User and client id': ['user', 'client-id'],
  'IP address': ['ip'],
} as const satisfies Record<string, readonly EntityType[]>;
type Scope = keyof typeof SCOPES;

const perSecond = (rate: number): string => `${rate}/s`;
const QUOTAS = [
  {
    name: 'producer_byte_rate',
    title: 'Produce',
    unit: 'bytes/s, such as 10MiB',
    format: formatByteRate,
    forIp: false,
  },
  {
    name: 'consumer_byte_rate',
    title: 'Consume',
    unit: 'bytes/s, such as 10MiB',
    format: formatByteRate,
    forIp: false,
  },
  {
    name: 'request_percentage',
    title: 'Request time',
    unit: '% of a thread',
    format: (share: number) => `${share}%`,
    forIp: false,
  },
  {
    name: 'controller_mutation_rate',
    title: 'Partition changes',
    unit: 'partitions/s',
    format: perSecond,
    forIp: false,
  },
  { name: 'connection_creation_rate', title: 'New connections', unit: 'connections/s', format: perSecond, forIp: true },
] as const;

/** The quotas of users, clients and addresses. */
export function QuotasPage() {
  const load = useGet<ResourceList<QuotaData>>(`${CLUSTER}/quotas`);
  const mayChange = useMay(onCluster('ALTER_CONFIGS'));
  return (
    <Page
      title="Quotas"
      actions={
        load.data && (
          <ChangeButton
            needs={onCluster('ALTER_CONFIGS')}
            look="primary"
            icon="plus"
            dialog={(close) => <EditQuotas all={load.data?.data} onClose={close} />}
          >
            Set quotas
          </ChangeButton>
        )
      }
    >
      <Loaded load={load}>
        {({ data }) => (
          <Table
            title="Limits on each broker"
            rows={data}
            rowKey={({ entity }) => JSON.stringify(entity)}
            sortBy="Applies to"
            empty={<Empty title="No quotas">A quota slows a client down that sends or reads too much.</Empty>}
            columns={[
              {
                title: 'Applies to',
                value: ({ entity }) => describe(entity),
                cell: ({ entity, problem }) => (
                  <>
                    <EntityNames entity={entity} />
                    <SlipBadge problem={problem} />
                  </>
                ),
              },
              ...QUOTAS.map(
                ({ name, title, format }): Column<QuotaData> => ({
                  title,
                  kind: 'number',
                  value: ({ values }) => values[name],
                  cell: ({ values }) => (values[name] === undefined ? NONE : format(values[name])),
                }),
              ),
              mayChange && { title: 'Actions', kind: 'actions', cell: (quota) => <Actions quota={quota} /> },
            ]}
          />
        )}
      </Loaded>
    </Page>
  );
}

function describe(entity: Entity): string {
  return entity.map(({ type, name }) => (name === null ? `the default ${type}` : `${type} ${name}`)).join(' with ');
}

function EntityNames({ entity }: { readonly entity: Entity }) {
  return (
    <span class="names">
      {entity.map(({ type, name }) => (
        <span key={type} class="names">
          <Badge>{TYPES[type]}</Badge>
          {name === null ? <em>default</em> : <Name>{name}</Name>}
        </span>
      ))}
    </span>
  );
}

async function alter(request: AlterQuotasRequest): Promise<string> {
  await send('POST', `${CLUSTER}/quotas:alter`, request);
  return `Changed the quotas of ${describe(request.entity)}.`;
}

function Actions({ quota }: { readonly quota: QuotaData }) {
  const { entity } = quota;
  const values = Object.fromEntries(Object.keys(quota.values).map((name) => [name, null]));
  return (
    <>
      <ChangeButton
        needs={onCluster('ALTER_CONFIGS')}
        look="quiet"
        label={`Edit ${describe(entity)}`}
        dialog={(close) => <EditQuotas quota={quota} onClose={close} />}
      >
        Edit
      </ChangeButton>
      <ConfirmButton
        needs={onCluster('ALTER_CONFIGS')}
        look="quiet"
        danger
        text="Remove"
        label={`Remove ${describe(entity)}`}
        question={`Remove the quotas of ${describe(entity)}?`}
        onConfirm={() => alter({ entity, values, expected_values: quota.values })}
      >
        The next more general quota then applies. Without one, these clients have no limit.
      </ConfirmButton>
    </>
  );
}

interface EditQuotasProps {
  /** Those that are edited; undefined if the user names the entity. */
  readonly quota?: QuotaData;
  /** The quotas that a named entity may have already. */
  readonly all?: readonly QuotaData[] | undefined;
  readonly onClose: () => void;
}

function EditQuotas({ quota, all = [], onClose }: EditQuotasProps) {
  const [scope, setScope] = useState<Scope>('User');
  const [names, setNames] = useState<Partial<Record<EntityType, string>>>({});
  const [texts, setTexts] = useState(
    Object.fromEntries(QUOTAS.map(({ name }) => [name, String(quota?.values[name] ?? '')])),
  );
  const entity = quota?.entity ?? SCOPES[scope].map((type) => ({ type, name: names[type] || null }));
  const old = (quota ?? all.find((each) => JSON.stringify(each.entity) === JSON.stringify(entity)))?.values ?? {};
  const offered = QUOTAS.filter(({ forIp }) => forIp === entity.some(({ type }) => type === 'ip'));
  const save = (): Promise<string> => {
    const changes = offered.flatMap(({ name }): (readonly [string, string | null])[] => {
      const text = texts[name] ?? '';
      if (text !== '') return [[name, text] as const];
      return quota?.values[name] === undefined ? [] : [[name, null] as const];
    });
    if (changes.length === 0) throw new Error('Give at least one limit.');
    const expected_values = Object.fromEntries(changes.map(([name]) => [name, old[name] ?? null]));
    return alter({ entity, values: Object.fromEntries(changes), expected_values });
  };
  return (
    <FormDialog
      title={quota === undefined ? 'Set quotas' : `Quotas of ${describe(entity)}`}
      submit="Save"
      onSubmit={save}
      onClose={onClose}
    >
      {quota === undefined && (
        <div class="fields">
          <SelectField label="Applies to" options={Object.keys(SCOPES) as Scope[]} value={scope} onChange={setScope} />
          {SCOPES[scope].map((type) => (
            <TextField
              key={type}
              label={TYPES[type]}
              hint="Empty: the default for all."
              value={names[type] ?? ''}
              onChange={(name) => setNames({ ...names, [type]: name })}
            />
          ))}
        </div>
      )}
      <div class="fields pairs">
        {offered.map(({ name, title, unit, format }) => (
          <TextField
            key={name}
            label={title}
            name={name}
            hint={`In ${unit}.${old[name] === undefined ? '' : ` It is now ${format(old[name])}.`}`}
            placeholder={quota === undefined && old[name] !== undefined ? 'Unchanged' : 'Not set'}
            value={texts[name] ?? ''}
            onChange={(text) => setTexts({ ...texts, [name]: text })}
          />
        ))}
      </div>
    </FormDialog>
  );
}
