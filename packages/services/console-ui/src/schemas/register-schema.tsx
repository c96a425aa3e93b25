import type { SchemaDefinition, SchemaReference, SchemaType, SchemaVersion } from '@moldau/console';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { FormDialog } from '../parts/dialog.tsx';
import { SelectField, TextArea, TextField } from '../parts/fields.tsx';
import { FormButton, useVerdict } from '../parts/form.tsx';
import { Note } from '../parts/states.tsx';
import { encoded, link } from '../state/address.ts';
import { navigate } from '../state/navigation.ts';
import { settingsOf } from '../text/form-values.ts';
import { visible } from '../text/visible.ts';
import { expectedVersions, FORMATS, subjectPath } from './registry-api.ts';
import { textOf } from './schema-text.tsx';

interface Verdict {
  readonly is_compatible: boolean;
  readonly messages?: readonly string[];
}

/**
 * The dialog that checks and registers a schema. That is the first version of a subject, or a new version that begins
 * as a copy of `from`.
 */
export function RegisterSchema({
  from,
  versions = [],
  onClose,
}: {
  readonly from?: SchemaVersion | undefined;
  /** The versions that the subject has. */
  readonly versions?: readonly number[];
  readonly onClose: () => void;
}) {
  const [subject, setSubject] = useState(from?.subject ?? '');
  const [schemaType, setType] = useState<SchemaType>(from?.schemaType ?? 'AVRO');
  const [schema, setSchema] = useState(from === undefined ? '' : textOf(from));
  const [references, setReferences] = useState(
    (from?.references ?? []).map((each) => `${each.name}=${each.subject}:${each.version}`).join('\n'),
  );
  const [verdict, setVerdict] = useVerdict<Verdict>([subject, schemaType, schema, references]);
  const definition = (): SchemaDefinition => ({ schema, schemaType, references: referencesOf(references) });
  const check = async (): Promise<void> => {
    setVerdict(undefined);
    if (subject === '') throw new Error('Subject: give one first.');
    const path = encoded`/registry/compatibility/subjects/${subject}/versions?verbose=true`;
    setVerdict(await send<Verdict>('POST', path, definition()));
  };
  const register = async (): Promise<string> => {
    setVerdict(undefined);
    const path = `${subjectPath(subject)}/versions${expectedVersions(versions)}`;
    const { id } = await send<{ readonly id: number }>('POST', path, definition());
    navigate(link`/schemas/${subject}`);
    return `The schema has the id ${id}.`;
  };
  return (
    <FormDialog
      title={from === undefined ? 'Register a schema' : `New version of ${subject}`}
      submit="Register"
      wide
      onSubmit={register}
      onClose={onClose}
      buttons={<FormButton work={check}>Check</FormButton>}
    >
      <div class="fields">
        {from === undefined && (
          <TextField label="Subject" placeholder="orders-value" required value={subject} onChange={setSubject} />
        )}
        <SelectField
          label="Format"
          options={Object.entries(FORMATS) as [SchemaType, string][]}
          value={schemaType}
          onChange={setType}
        />
      </div>
      <TextArea label="Schema" rows={14} required value={schema} onChange={setSchema} />
      <TextArea
        label="References"
        rows={2}
        hint="One name=subject:version a line."
        value={references}
        onChange={setReferences}
      />
      {verdict !== undefined && (
        <Note tone={verdict.is_compatible ? 'good' : 'bad'} alert>
          <strong>{verdict.is_compatible ? 'The schema is compatible.' : 'The schema is not compatible.'}</strong>
          {verdict.messages?.map((message) => (
            <p key={message}>{visible(message)}</p>
          ))}
        </Note>
      )}
    </FormDialog>
  );
}

function referencesOf(text: string): SchemaReference[] {
  return settingsOf('References', text).map(({ name, value }) => {
    const [, subject, version] = /^(.+):(\d{1,9})$/.exec(value) ?? [];
    if (subject === undefined) throw new Error(`References: write ${name}=SUBJECT:VERSION.`);
    return { name, subject, version: Number(version) };
  });
}
