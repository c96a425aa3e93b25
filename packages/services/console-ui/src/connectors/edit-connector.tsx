import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { useGet, useLoad } from '../api/use-load.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { Documentation } from '../parts/documentation.tsx';
import { SelectField, TextArea, TextField } from '../parts/fields.tsx';
import { FormButton, useVerdict } from '../parts/form.tsx';
import { ErrorNote, Note } from '../parts/states.tsx';
import { encoded } from '../state/address.ts';
import { navigate } from '../state/navigation.ts';
import { pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { JSON_LABEL, parseConfig } from './config-text.ts';
import {
  type Config,
  type ConnectorInfo,
  connectorLink,
  type Plugin,
  replaceConnector,
  type Setting,
  type Validation,
  workersPath,
} from './connect-api.ts';
import { Warnings } from './warnings.tsx';

const CLASS = 'connector.class';

interface EditConnectorProps {
  readonly workers: string;
  /** The connector to edit; undefined for a new connector. */
  readonly existing?: ConnectorInfo;
  readonly onClose: () => void;
}

/** The dialog for the settings of a connector: a form that the plugin describes, or JSON. The worker validates them. */
export function EditConnector({ workers, existing, onClose }: EditConnectorProps) {
  const base = workersPath(workers);
  const [config, setConfig] = useState(existing?.config ?? {});
  /** The text of the JSON editor; undefined while the form is shown. */
  const [json, setJson] = useState<string>();
  const [verdict, setVerdict] = useVerdict<Validation>(json ?? config);
  /** The settings that a validation has described. Those of converters and transforms depend on other values. */
  const [described, setDescribed] = useState<Validation & { readonly plugin: string | undefined }>();
  const current = (): Config => {
    const settings = json === undefined ? config : parseConfig(json);
    if (existing === undefined) return settings;
    if ((settings['name'] ?? existing.name) !== existing.name)
      throw new Error(
        `${JSON_LABEL}: a connector cannot be renamed. Create one with the new name, and delete this one.`,
      );
    return { ...settings, name: existing.name };
  };
  const check = async (): Promise<Validation> => {
    setVerdict(undefined);
    const settings = current();
    const validation = await validate(base, settings);
    setDescribed({ ...validation, plugin: settings[CLASS] });
    return validation;
  };
  const save = async (): Promise<string> => {
    const validation = await check();
    if (validation.error_count > 0) {
      setVerdict(validation);
      throw new Error('Nothing was saved. Correct the settings that have an error.');
    }
    const settings = current();
    const { name = '' } = settings;
    if (existing === undefined) await send('POST', `${base}/connectors`, { name, config: settings });
    else await replaceConnector(workers, existing, settings);
    if (existing === undefined) navigate(connectorLink({ workers, name }));
    return `Saved the connector ${name}.`;
  };
  const switchView = async (): Promise<void> => {
    setConfig(current());
    setJson(json === undefined ? JSON.stringify(config, null, 2) : undefined);
  };
  return (
    <FormDialog
      title={existing === undefined ? 'Create a connector' : `Edit ${existing.name}`}
      submit="Save"
      wide
      onSubmit={save}
      onClose={onClose}
      buttons={
        <>
          <FormButton work={switchView}>{json === undefined ? 'Edit as JSON' : 'Edit as form'}</FormButton>
          <FormButton work={() => check().then(setVerdict)}>Validate</FormButton>
        </>
      }
    >
      {existing && (
        <p class="muted">The tasks start again with the new settings. A secret that reads [hidden] keeps its value.</p>
      )}
      {json === undefined ? (
        <SettingsForm
          base={base}
          isNew={existing === undefined}
          config={config}
          verdict={verdict}
          further={described?.plugin === config[CLASS] ? described?.configs : undefined}
          onChange={setConfig}
        />
      ) : (
        <TextArea label={JSON_LABEL} rows={16} value={json} onChange={setJson} />
      )}
      {verdict && <Verdict verdict={verdict} />}
      <Warnings warnings={verdict?.warnings ?? []} />
    </FormDialog>
  );
}

function validate(base: string, config: Config): Promise<Validation> {
  const plugin = config[CLASS];
  if (!plugin) return Promise.reject(new Error(`Choose a plugin, or set ${CLASS}.`));
  return send('PUT', base + encoded`/connector-plugins/${plugin}/config/validate`, config);
}

function Verdict({ verdict: { error_count, configs } }: { readonly verdict: Validation }) {
  return (
    <Note tone={error_count === 0 ? 'good' : 'bad'} alert>
      <strong>
        {error_count === 0 ? 'The settings are valid.' : `The worker has found ${pluralize(error_count, 'error')}.`}
      </strong>
      {configs.map(
        ({ value: { name, errors } }) =>
          errors.length > 0 && <p key={name}>{visible(`${name}: ${errors.join(' ')}`)}</p>,
      )}
    </Note>
  );
}

interface SettingsFormProps {
  readonly base: string;
  readonly isNew: boolean;
  readonly config: Config;
  readonly verdict: Validation | undefined;
  /** Settings besides those that the plugin always has. */
  readonly further: readonly Setting[] | undefined;
  readonly onChange: (config: Config) => void;
}

function SettingsForm({ base, isNew, config, verdict, further = [], onChange }: SettingsFormProps) {
  const plugin = config[CLASS] ?? '';
  const plugins = useGet<readonly Plugin[]>(isNew ? `${base}/connector-plugins` : undefined, 0);
  // Validate an empty configuration to get the form's fields, because only a validation also lists the settings that
  // all connectors share.
  const blank = useLoad(plugin === '' ? undefined : `${base} ${plugin}`, () => validate(base, { [CLASS]: plugin }), 0);
  const [given] = useState(() => new Set(Object.keys(config)));
  const set = (name: string, value: string): void => {
    const { [name]: _, ...others } = config;
    onChange(value === '' ? others : { ...config, [name]: value });
  };
  const described = new Map(
    [...(blank.data?.configs ?? []), ...further].map((setting) => [setting.value.name, setting]),
  );
  const names = [...new Set([...described.keys(), ...given])].filter((name) => name !== CLASS && name !== 'name');
  const isRequired = (name: string): boolean => described.get(name)?.definition?.required === true;
  const isMain = (name: string): boolean =>
    given.has(name) || isRequired(name) || described.get(name)?.definition?.importance === 'HIGH';
  const fieldsOf = (main: boolean) => (
    <div class="fields pairs">
      {names
        .filter((name) => isMain(name) === main)
        .toSorted((a, b) => Number(isRequired(b)) - Number(isRequired(a)))
        .map((name) => (
          <SettingField
            key={name}
            name={name}
            setting={described.get(name)}
            error={verdict?.configs.find(({ value }) => value.name === name)?.value.errors[0]}
            value={config[name] ?? ''}
            onChange={(value) => set(name, value)}
          />
        ))}
    </div>
  );
  const choices = plugins.data?.map((each) => [each.class, `${each.class} (${each.type})`] as const) ?? [];
  return (
    <>
      {isNew && (
        <div class="fields">
          <TextField label="Name" required value={config['name'] ?? ''} onChange={(name) => set('name', name)} />
          <SelectField
            label="Plugin"
            required
            options={[['', 'Choose…'], ...choices]}
            value={plugin}
            onChange={(chosen) => onChange({ name: config['name'] ?? '', [CLASS]: chosen })}
          />
        </div>
      )}
      <ErrorNote error={plugins.error ?? blank.error} />
      {names.some(isMain) && fieldsOf(true)}
      {!names.every(isMain) && (
        <details>
          <summary>More settings</summary>
          {fieldsOf(false)}
        </details>
      )}
    </>
  );
}

interface SettingFieldProps {
  readonly name: string;
  readonly setting: Setting | undefined;
  readonly error: string | undefined;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function SettingField({ name, setting, error, value, onChange }: SettingFieldProps) {
  const definition = setting?.definition;
  return (
    <TextField
      label={visible(name) + (definition?.required ? ' (required)' : '')}
      type={definition?.type === 'PASSWORD' ? 'password' : 'text'}
      placeholder={definition?.default_value ?? undefined}
      suggestions={setting?.value.recommended_values.length ? setting.value.recommended_values : undefined}
      hint={definition?.documentation ? <Documentation text={definition.documentation} /> : undefined}
      error={error}
      value={value}
      onChange={onChange}
    />
  );
}
