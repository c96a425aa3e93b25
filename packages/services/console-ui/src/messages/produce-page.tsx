import type { SchemaSample } from '@moldau/gateway';
import { ApiError, get } from '../api/request.ts';
import { onTopic, useMayOnceKnown } from '../api/rights.ts';
import { placeOf, placeText, type RecordPlace, SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { useAction } from '../api/use-action.ts';
import { useLoad } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Form, FormButton, FormError } from '../parts/form.tsx';
import { Empty, Loaded, messageOf, Note } from '../parts/states.tsx';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { TopicFrame } from '../topics/topic-frame.tsx';
import { isMasked, loadRecord } from './one-record.ts';
import type { PartDraft } from './part-draft.ts';
import { PartFields } from './part-fields.tsx';
import { draftOf, type HeaderDraft, newDraft, type RecordDraft, samplePath } from './record-draft.ts';
import { useProduce } from './use-produce.ts';

const HEADER_FORMATS = [
  ['text', 'Text'],
  ['base64', 'Base64'],
  ['none', 'Null'],
] as const;
/** The most headers that get fields in the form. Further ones are sent unchanged. */
const HEADER_LINES_MAX = 200;
/** The form waits this long to learn whether its topic has a schema. */
const REGISTRY_WAIT_MS = 5_000;

/**
 * The page that produces one record. If its address has the parameter `record`, the form begins with the bytes of that
 * record.
 */
export function ProducePage({ name: topic, query }: PageProps) {
  const { is_read_only: isReadOnly, has_registry: hasRegistry } = useSession();
  const place = placeOf(query.get('record'));
  const id = place === undefined ? 'new' : placeText(place);
  const begin = async (signal: AbortSignal): Promise<Beginning> => {
    if (place !== undefined) return await ofRecord(topic, place, signal);
    return hasRegistry ? await ofSchema(topic, signal) : { draft: newDraft(topic) };
  };
  const mayProduce = useMayOnceKnown(onTopic('WRITE', topic));
  const load = useLoad(mayProduce ? `draft ${topic} ${id}` : undefined, begin, 0);
  return (
    <TopicFrame topic={topic} tab="Produce">
      {isReadOnly ? (
        <Empty title="This console is read-only">Produce with the command line, or through another console.</Empty>
      ) : mayProduce === false ? (
        <Empty title="You are not allowed to produce">Ask an administrator for the right Write on this topic.</Empty>
      ) : (
        <Loaded load={load}>
          {({ draft, doubt }) => (
            <>
              {place !== undefined && (
                <Note>
                  The form begins with offset {place.offset} of partition {place.partition_id}. What you do not edit
                  keeps its exact bytes. The new record gets the current time.
                </Note>
              )}
              {doubt !== undefined && (
                <Note tone="warn" alert>
                  <p>
                    <strong>It is not known whether this topic has a schema.</strong> {doubt}
                  </p>
                  <p>To write a value without a schema, choose another format.</p>
                </Note>
              )}
              <ProduceForm key={id} topic={topic} id={id} first={draft} />
            </>
          )}
        </Loaded>
      )}
    </TopicFrame>
  );
}

interface Beginning {
  readonly draft: RecordDraft;
  /** Why the registry has not said whether the topic has a schema. */
  readonly doubt?: string;
}

async function ofRecord(topic: string, place: RecordPlace, signal: AbortSignal): Promise<Beginning> {
  const read = (format: 'base64' | 'auto') => loadRecord(topic, place, { format, signal });
  const [raw, decoded] = await Promise.all([read('base64'), read('auto')]);
  if (isMasked(raw)) throw new Error('The record is masked, so this console cannot send it again.');
  return { draft: draftOf(raw, decoded) };
}

/** The form begins without a schema only if the registry has said that the topic has none. */
async function ofSchema(topic: string, signal: AbortSignal): Promise<Beginning> {
  const late = AbortSignal.timeout(REGISTRY_WAIT_MS);
  try {
    const { sample } = await get<SchemaSample>(samplePath(`${topic}-value`), AbortSignal.any([signal, late]));
    return { draft: newDraft(topic, sample) };
  } catch (error) {
    if (error instanceof ApiError && error.code === 'SCHEMA_NOT_FOUND') return { draft: newDraft(topic) };
    return { draft: newDraft(topic, ''), doubt: late.aborted ? 'The registry does not answer.' : messageOf(error) };
  }
}

/** The form for a new record. Only its buttons produce, because Enter in a field would send a half-finished record. */
function ProduceForm({ first, ...form }: { readonly topic: string; readonly id: string; readonly first: RecordDraft }) {
  const { draft, attempt, edit, produce, produceCopy } = useProduce(form, first);
  const changePart = (part: 'key' | 'value') => (changes: Partial<PartDraft>) =>
    edit((last) => ({ [part]: { ...last[part], ...changes } }));
  const action = useAction();
  const written = attempt?.written;
  return (
    <Form action={action} class="stack produce-form">
      <div class="stack">
        <PartFields part="key" draft={draft.key} onChange={changePart('key')} />
        <HeaderFields headers={draft.headers} onChange={(headers) => edit(() => ({ headers }))} />
        <Card>
          <div class="fields narrow">
            <TextField
              label="Partition"
              name="partition_id"
              type="whole"
              placeholder="By the key"
              value={draft.partition}
              onChange={(partition) => edit(() => ({ partition }))}
            />
          </div>
        </Card>
      </div>
      <div class="stack">
        <PartFields part="value" draft={draft.value} onChange={changePart('value')} />
        <div class="row">
          <FormButton look="primary" disabled={written !== undefined} work={produce}>
            Produce
          </FormButton>
          {attempt !== undefined && !action.busy && <FormButton work={produceCopy}>Write another copy</FormButton>}
        </div>
        <FormError />
        <div role="status" class="produce-outcome">
          {written && (
            <Note tone="good">
              <p>
                The record was written at{' '}
                <a href={searchLink(form.topic, SEARCH_DEFAULTS, written)}>
                  offset {written.offset} of partition {written.partition_id}
                </a>
                .
              </p>
            </Note>
          )}
          {attempt !== undefined && written === undefined && !action.busy && (
            <Note tone="warn">The record may have been written. Pressing Produce again does not write it twice.</Note>
          )}
        </div>
      </div>
    </Form>
  );
}

interface HeaderFieldsProps {
  readonly headers: readonly HeaderDraft[];
  readonly onChange: (headers: readonly HeaderDraft[]) => void;
}

function HeaderFields({ headers, onChange }: HeaderFieldsProps) {
  const id = (headers.at(-1)?.id ?? 0) + 1;
  const add = (): void => onChange([...headers, { id, name: '', format: 'text', text: '' }]);
  return (
    <Card title="Headers">
      {headers.slice(0, HEADER_LINES_MAX).map((header, at) => {
        const change = (changes: Partial<HeaderDraft>): void => onChange(headers.with(at, { ...header, ...changes }));
        return (
          <fieldset key={header.id} class="header-line" aria-label={`Header ${at + 1}`}>
            <TextField label="Name" value={header.name} onChange={(name) => change({ name })} />
            <SelectField
              label="Format"
              options={HEADER_FORMATS}
              value={header.format}
              onChange={(format) => change({ format })}
            />
            {header.format === 'none' ? (
              <span />
            ) : (
              <TextField label="Value" isRepeated value={header.text} onChange={(text) => change({ text })} />
            )}
            <Button label={`Remove header ${at + 1}`} onClick={() => onChange(headers.toSpliced(at, 1))}>
              Remove
            </Button>
          </fieldset>
        );
      })}
      {headers.length > HEADER_LINES_MAX && (
        <p class="muted">{headers.length - HEADER_LINES_MAX} more headers are sent as they are.</p>
      )}
      <div class="row">
        <Button icon="plus" disabled={headers.length >= HEADER_LINES_MAX} onClick={add}>
          Add a header
        </Button>
      </div>
    </Card>
  );
}
