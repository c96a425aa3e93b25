import { withoutUnit } from '@moldau/base';
import type { AlterConfigsRequest, ConfigData, ResourceList } from '@moldau/gateway';
import type { ComponentProps } from 'preact';
import { useState } from 'preact/hooks';
import { call, send } from '../api/request.ts';
import { type Needs, onCluster, useMay } from '../api/rights.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { ChangeButton } from '../parts/dialog.tsx';
import { Documentation } from '../parts/documentation.tsx';
import { CheckField, TextField } from '../parts/fields.tsx';
import { PlannedDialog } from '../parts/planned-dialog.tsx';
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

type ConfigChange = AlterConfigsRequest['data'][number];
type Changing = Pick<ComponentProps<typeof PlannedDialog>, 'inputs' | 'plan' | 'onSubmit'>;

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
  const alter = (change: ConfigChange): Promise<void> => {
    const shown = load.data?.data.find(({ name }) => name === change.name);
    const expected = !shown?.is_sensitive && { expected_value: shown?.source === ownSource ? shown.value : null };
    return send('POST', `${path}:alter`, { data: [{ ...change, ...expected }], expected_topic_id: shown?.topic_id });
  };
  /** Returns what a dialog needs to plan and make a change. */
  const changing = (change: ConfigChange, done: string): Changing => ({
    inputs: [path, change.name, change.value ?? ''],
    plan: (signal) => call(`${path}:plan`, { method: 'POST', body: { data: [change] }, signal }),
    onSubmit: () => alter(change).then(() => done),
  });
  const edit = (config: ConfigData | undefined) => (close: () => void) => (
    <EditConfig config={config} owner={owner} changing={changing} onClose={close} />
  );
  const reset = (name: string) => (close: () => void) => (
    <PlannedDialog
      title={`Reset ${name}?`}
      submit="Reset"
      {...changing({ name, operation: 'DELETE' }, `Reset ${name}.`)}
      onClose={close}
    >
      <p>The value for {owner} is removed, and the default applies at once.</p>
    </PlannedDialog>
  );
  const rank = ({ source }: ConfigData): number => (source === ownSource ? 0 : source === 'DEFAULT_CONFIG' ? 2 : 1);
  const actions = (config: ConfigData) => (
    <>
      {config.source === ownSource && (
        <ChangeButton needs={needs} look="quiet" label={`Reset ${config.name}`} dialog={reset(config.name)}>
          Reset
        </ChangeButton>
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
  readonly changing: (change: ConfigChange, done: string) => Changing;
  readonly onClose: () => void;
}

function EditConfig({ config, owner, changing, onClose }: EditConfigProps) {
  const [name, setName] = useState(config?.name ?? '');
  const [value, setValue] = useState(config?.value ?? '');
  return (
    <PlannedDialog
      title={`Set ${config?.name ?? 'a config'} for ${owner}`}
      submit="Save"
      {...changing({ name, value }, `Saved ${name}.`)}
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
    </PlannedDialog>
  );
}
