import { indentJson } from '@moldau/base';
import type { SchemaSample } from '@moldau/gateway';
import { get } from '../api/request.ts';
import { useAction } from '../api/use-action.ts';
import { useGet } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { SelectField, TextArea, TextField } from '../parts/fields.tsx';
import { ErrorNote } from '../parts/states.tsx';
import { queryOf } from '../state/address.ts';
import { useSession } from '../state/session.ts';
import { type PartDraft, samplePath } from './record-draft.ts';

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
          value={draft.text}
          onChange={(text) => onChange({ text })}
        />
      )}
      {draft.format === 'none' && part === 'value' && (
        <p class="muted">A tombstone has no value. In a compacted topic it deletes its key.</p>
      )}
    </Card>
  );
}

function SchemaFields({ part, draft, onChange }: PartFieldsProps) {
  const { subject, message } = draft;
  const subjects = useGet<readonly string[]>('/registry/subjects', 0).data ?? [];
  const path = samplePath(subject);
  const messages = useGet<SchemaSample>(subjects.includes(subject) ? path : undefined, 0).data?.messages ?? [];
  const action = useAction();
  const insert = async (): Promise<void> => {
    if (subject === '') throw new Error('Choose a subject first.');
    const { sample } = await get<SchemaSample>(path + queryOf({ message }));
    onChange({ text: indentJson(sample) });
  };
  return (
    <>
      <TextField
        label={`Subject of the ${part}`}
        required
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
        <Button label={`Insert a sample ${part}`} disabled={action.busy} onClick={() => action.run(insert)}>
          Insert a sample
        </Button>
      </div>
      <ErrorNote error={action.error} />
    </>
  );
}
