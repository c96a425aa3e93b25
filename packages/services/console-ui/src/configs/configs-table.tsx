import { withoutUnit } from '@moldau/base';
import type { AlterConfigsRequest, ConfigData, ResourceList } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { type Needs, onCluster, useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { ConfirmButton } from '../parts/confirm-button.tsx';
import { ChangeButton, FormDialog } from '../parts/dialog.tsx';
import { Documentation } from '../parts/documentation.tsx';
import { CheckField, TextField } from '../parts/fields.tsx';
import { Empty, Loaded, Note } from '../parts/states.tsx';
import { Table } from '../parts/table.tsx';
import { formatBytes, formatDuration, NONE } from '../text/format.ts';
import { compareKeys } from '../text/order.ts';
import { visible } from '../text/visible.ts';

const SOURCES: Readonly<Record<ConfigData['source'], string>> = {
  DYNAMIC_TOPIC_CONFIG: 'Topic',
  DYNAMIC_BROKER_CONFIG: 'Broker',
  DYNAMIC_DEFAULT_BROKER_CONFIG: 'Cluster',
  STATIC_BROKER_CONFIG: 'Node setting',
  DEFAULT_CONFIG: 'Default',
  UNKNOWN: 'Unknown',
};

/** Configs that decide which records the brokers delete. */
const DELETING = /retention\.|cleanup\.policy$/;

interface ConfigsTableProps {
  readonly path: string;
  /** What the configs belong to, in the words of messages, such as `topic orders`. */
  readonly owner: string;
  /** The config source that means "set on this topic, broker or cluster itself". Only such values can be reset here. */
  readonly ownSource: ConfigData['source'];
  /** Default: AlterConfigs on the cluster. */
  readonly needs?: Needs;
}

/** The configs of a topic, a broker or the cluster. */
export function ConfigsTable({ path, owner, ownSource, needs = onCluster('ALTER_CONFIGS') }: ConfigsTableProps) {
  const load = useGet<ResourceList<ConfigData>>(path);
  const mayChange = useMay(needs);
  const [changedOnly, setChangedOnly] = useState(false);
  /** Names the config as it was shown. One that is not listed was not set, and the value of a secret is not known. */
  const alter = (change: AlterConfigsRequest['data'][number]): Promise<void> => {
    const shown = load.data?.data.find(({ name }) => name === change.name);
    const expected = !shown?.is_sensitive && { expected_value: shown?.source === ownSource ? shown.value : null };
    return send('POST', `${path}:alter`, { data: [{ ...change, ...expected }], expected_topic_id: shown?.topic_id });
  };
  const edit = (config: ConfigData | undefined) => (close: () => void) => (
    <EditConfig config={config} owner={owner} alter={alter} onClose={close} />
  );
  const rank = ({ source }: ConfigData): number => (source === ownSource ? 0 : source === 'DEFAULT_CONFIG' ? 2 : 1);
  const actions = (config: ConfigData) => (
    <>
      {config.source === ownSource && (
        <ConfirmButton
          needs={needs}
          look="quiet"
          text="Reset"
          label={`Reset ${config.name}`}
          question={`Reset ${config.name}?`}
          onConfirm={() => alter({ name: config.name, operation: 'DELETE' }).then(() => `Reset ${config.name}.`)}
        >
          The value for {owner} is removed, and the default applies at once.
          {DELETING.test(config.name) && ' The brokers delete the records that the default does not keep.'}
        </ConfirmButton>
      )}
      <ChangeButton needs={needs} look="quiet" label={`Edit ${config.name}`} dialog={edit(config)}>
        Edit
      </ChangeButton>
    </>
  );
  return (
    <Loaded load={load}>
      {({ data }) => (
        <>
          {data.map(
            ({ name, warning }) =>
              warning && (
                <Note key={name} tone="warn" alert>
                  {warning}.
                </Note>
              ),
          )}
          <Table
            title="Configs"
            rows={data
              .filter(({ source }) => !changedOnly || source !== 'DEFAULT_CONFIG')
              .toSorted((a, b) => rank(a) - rank(b) || compareKeys(a.name, b.name))}
            rowKey={(config) => config.name}
            tools={
              <>
                <CheckField label="Hide defaults" value={changedOnly} onChange={setChangedOnly} />
                {/* Kafka lists only those configs of the cluster that are set. */}
                {ownSource === 'DYNAMIC_DEFAULT_BROKER_CONFIG' && (
                  <ChangeButton needs={needs} dialog={edit(undefined)}>
                    Set a config
                  </ChangeButton>
                )}
              </>
            }
            empty={<Empty title="All configs have their defaults" />}
            columns={[
              {
                title: 'Name',
                value: (config) => config.name,
                cell: ({ name, documentation }) => (
                  <span class="config-name" title={documentation}>
                    {name}
                  </span>
                ),
              },
              {
                title: 'Value',
                kind: 'prose',
                value: (config) => config.value,
                cell: (config) => <ConfigValue config={config} />,
              },
              {
                title: 'Source',
                value: ({ source }) => SOURCES[source],
                cell: ({ source }) =>
                  source === 'DEFAULT_CONFIG' ? (
                    <span class="muted">Default</span>
                  ) : (
                    <Badge tone={source === ownSource ? 'info' : 'plain'}>{SOURCES[source]}</Badge>
                  ),
              },
              mayChange && {
                title: 'Actions',
                kind: 'actions',
                cell: (config) => !config.is_read_only && actions(config),
              },
            ]}
          />
        </>
      )}
    </Loaded>
  );
}

function ConfigValue({ config: { name, value, is_sensitive } }: { readonly config: ConfigData }) {
  if (is_sensitive || value === null) return <span class="muted">{is_sensitive ? 'Hidden' : NONE}</span>;
  return (
    <>
      <code>{visible(value) || '""'}</code> <span class="muted nowrap">{meaningOf(name, value)}</span>
    </>
  );
}

/** Returns a large number of milliseconds or bytes in units that people read. */
function meaningOf(name: string, value: string): string | undefined {
  if (value === String(2n ** 63n - 1n) || (/retention\.(ms|bytes)$/.test(name) && value === '-1')) return 'no limit';
  if (!/^\d{4,15}$/.test(value)) return undefined;
  if (/\.ms(\.|$)/.test(name)) return formatDuration(value);
  return /\.bytes(\.|$)/.test(name) ? formatBytes(value) : undefined;
}

interface EditConfigProps {
  readonly config: ConfigData | undefined;
  readonly owner: string;
  readonly alter: (change: AlterConfigsRequest['data'][number]) => Promise<void>;
  readonly onClose: () => void;
}

function EditConfig({ config, owner, alter, onClose }: EditConfigProps) {
  const [name, setName] = useState(config?.name ?? '');
  const [value, setValue] = useState(config?.value ?? '');
  return (
    <FormDialog
      title={`Set ${config?.name ?? 'a config'} for ${owner}`}
      submit="Save"
      onSubmit={() => alter({ name, value }).then(() => `Saved ${name}.`)}
      onClose={onClose}
    >
      {config === undefined ? (
        <TextField label="Name" required value={name} onChange={setName} />
      ) : (
        <p class="muted">
          <Documentation text={config.documentation} />
        </p>
      )}
      <TextField
        label="Value"
        type={config?.is_sensitive ? 'password' : 'text'}
        hint={meaningOf(name, withoutUnit({ name, value }))}
        value={value}
        onChange={setValue}
      />
      {DELETING.test(name) && (
        <Note tone="warn">The brokers delete the records that the new value does not keep. This cannot be undone.</Note>
      )}
    </FormDialog>
  );
}
