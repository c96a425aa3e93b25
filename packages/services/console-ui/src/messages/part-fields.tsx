import { indentJson } from '@moldau/base';
import type { SchemaSample } from '@moldau/gateway';
import { get } from '../api/request.ts';
import { useGet } from '../api/use-load.ts';
import { Card } from '../parts/card.tsx';
import { SelectField, TextArea, TextField } from '../parts/fields.tsx';
import { FormButton } from '../parts/form.tsx';
import { queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { type PartDraft, textIn } from './part-draft.ts';
import { samplePath } from './record-draft.ts';

const FORMATS = [
  ['text', 'Text'],
  ['json', 'JSON'],
  ['hex', 'Hex'],
  ['base64', 'Base64'],
] as const;
/** The most suggestions in a list. Browsers get slow with more. */
const SUGGESTIONS_MAX = 1_000;

interface PartFieldsProps {
  readonly part: 'key' | 'value';
  readonly draft: PartDraft;
  readonly onChange: (changes: Partial<PartDraft>) => void;
}

/** The fields of the key or the value of a new record. */
export function PartFields({ part, draft, onChange }: PartFieldsProps) {
  const { has_registry: hasRegistry } = useSession();
  const title = part === 'key' ? 'Key' : 'Value';
  const text = textIn(draft);
  const formats = [
    ...FORMATS,
    ...(hasRegistry ? [['schema', 'By schema'] as const] : []),
    ['none', part === 'key' ? 'No key' : 'Tombstone'] as const,
  ];
  return (
    <Card>
      <div class="fields part-fields">
        <SelectField
          label={`${title} format`}
          options={formats}
          value={draft.format}
          onChange={(format) => onChange({ format })}
        />
        {draft.format === 'schema' && <SchemaFields part={part} draft={draft} onChange={onChange} />}
      </div>
      {draft.format !== 'none' && (
        <TextArea
          label={title}
          rows={part === 'key' ? 2 : 16}
          hint={
            text === undefined
              ? 'The content cannot be shown in this format. Switch back to it, or type a new one.'
              : undefined
          }
          value={text ?? ''}
          onChange={(typed) => onChange({ source: { format: draft.format, text: typed } })}
        />
      )}
      {draft.format === 'none' && part === 'value' && (
        <p class="muted">A tombstone has no value. In a compacted topic it deletes its key.</p>
      )}
    </Card>
  );
}

function SchemaFields({ part, draft, onChange }: PartFieldsProps) {
  const { subject, schemaId, message } = draft;
  const subjects = useGet<readonly string[]>('/registry/subjects', 0).data ?? [];
  const path = samplePath(subject);
  const messages = useGet<SchemaSample>(subjects.includes(subject) ? path : undefined, 0).data?.messages ?? [];
  const insert = async (): Promise<void> => {
    if (subject === '') throw new Error(`Subject of the ${part}: choose one first.`);
    const { sample } = await get<SchemaSample>(path + queryOf({ message }));
    onChange({ source: { format: 'schema', text: indentJson(sample) } });
  };
  return (
    <>
      <TextField
        label={`Subject of the ${part}`}
        placeholder={schemaId === undefined ? undefined : `Schema ${schemaId}, as in the record`}
        suggestions={subjects.slice(0, SUGGESTIONS_MAX)}
        value={subject}
        onChange={(next) => onChange({ subject: next, message: '' })}
      />
      {messages.length > 1 && (
        <SelectField
          label={`Message of the ${part}`}
          options={messages}
          value={message || (messages[0] ?? '')}
          onChange={(next) => onChange({ message: next })}
        />
      )}
      <div class="row">
        <FormButton label={`Insert a sample ${part}`} work={insert}>
          Insert a sample
        </FormButton>
      </div>
    </>
  );
}
