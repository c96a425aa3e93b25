import type { SchemaSample } from '@moldau/gateway';
import { useState } from 'preact/hooks';
import { send } from '../api/request.ts';
import { placeOf, placeText, type RecordPlace, SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { topicPath } from '../api/topic-paths.ts';
import { useAction } from '../api/use-action.ts';
import { useGet, useLoad } from '../api/use-load.ts';
import { Button } from '../parts/button.tsx';
import { Card } from '../parts/card.tsx';
import { SelectField, TextField } from '../parts/fields.tsx';
import { Empty, ErrorNote, Loaded, Note } from '../parts/states.tsx';
import type { PageProps } from '../state/page-props.ts';
import { useSession } from '../state/session.ts';
import { TopicFrame } from '../topics/topic-frame.tsx';
import { isMasked, loadRecord } from './one-record.ts';
import { PartFields } from './part-fields.tsx';
import {
  draftOf,
  type HeaderDraft,
  newDraft,
  type PartDraft,
  type RecordDraft,
  requestOf,
  samplePath,
} from './record-draft.ts';

const HEADER_FORMATS = [
  ['text', 'Text'],
  ['base64', 'Base64'],
  ['none', 'Null'],
] as const;
/** The most headers that get fields in the form. Further ones are sent unchanged. */
const HEADER_LINES_MAX = 200;

/**
 * The page that produces one record. If its address has the parameter `record`, the form begins with the bytes of that
 * record.
 */
export function ProducePage({ name: topic, query }: PageProps) {
  const { is_read_only: isReadOnly, has_registry: hasRegistry } = useSession();
  const place = placeOf(query.get('record'));
  // If no sample of the topic's schema can be loaded, the form begins with the format Text. The button "Insert a
  // sample" then shows the reason.
  const wantsSample = hasRegistry && !isReadOnly && place === undefined;
  const sample = useGet<SchemaSample>(wantsSample ? samplePath(`${topic}-value`) : undefined, 0).data?.sample;
  const load = useLoad(
    place && `draft ${topic} ${placeText(place)}`,
    async (signal) => {
      const record = place && (await loadRecord(topic, place, { format: 'base64', signal }));
      if (record && !isMasked(record)) return draftOf(record);
      throw new Error('The record is masked, so this console cannot send it again.');
    },
    0,
  );
  return (
    <TopicFrame topic={topic} tab="Produce">
      {isReadOnly ? (
        <Empty title="This console is read-only">Produce with the command line, or through another console.</Empty>
      ) : place === undefined ? (
        <ProduceForm topic={topic} first={newDraft(topic, sample)} />
      ) : (
        <Loaded load={load}>
          {(first) => (
            <>
              <Note>
                The form begins with the exact bytes of offset {place.offset} of partition {place.partition_id}. The new
                record gets the current time.
              </Note>
              <ProduceForm key={placeText(place)} topic={topic} first={first} />
            </>
          )}
        </Loaded>
      )}
    </TopicFrame>
  );
}

/**
 * The response for a produced record. As with Confluent's REST Proxy, the status is 200 also if the record is rejected.
 */
type Report = (RecordPlace & { readonly error_code: 200 }) | { readonly error_code: number; readonly message: string };

/**
 * The form for a new record. Its initial values, `first`, may arrive late, and then fill the parts that the user has
 * not changed.
 */
function ProduceForm({ topic, first }: { readonly topic: string; readonly first: RecordDraft }) {
  const [edited, setEdited] = useState<Partial<RecordDraft>>({});
  const draft = { ...first, ...edited };
  const changePart = (part: 'key' | 'value') => (changes: Partial<PartDraft>) =>
    setEdited((last) => ({ ...last, [part]: { ...(last[part] ?? first[part]), ...changes } }));
  const [written, setWritten] = useState<RecordPlace>();
  const action = useAction();
  const produce = async (): Promise<void> => {
    setWritten(undefined);
    const report = await send<Report>('POST', `${topicPath(topic)}/records`, requestOf(draft));
    if ('message' in report) throw new Error(report.message);
    setWritten(report);
  };
  return (
    <form
      class="stack produce-form"
      onSubmit={(event) => {
        event.preventDefault();
        action.run(produce);
      }}
    >
      <div class="stack">
        <PartFields part="key" draft={draft.key} onChange={changePart('key')} />
        <HeaderFields headers={draft.headers} onChange={(headers) => setEdited({ ...edited, headers })} />
        <Card>
          <div class="fields narrow">
            <TextField
              label="Partition"
              type="whole"
              placeholder="By the key"
              value={draft.partition}
              onChange={(partition) => setEdited({ ...edited, partition })}
            />
          </div>
        </Card>
      </div>
      <div class="stack">
        <PartFields part="value" draft={draft.value} onChange={changePart('value')} />
        <div class="row">
          <Button look="primary" disabled={action.busy}>
            Produce
          </Button>
        </div>
        <ErrorNote error={action.error} />
        <div role="status" class="produce-outcome">
          {written && (
            <Note tone="good">
              <p>
                The record was written at{' '}
                <a href={searchLink(topic, SEARCH_DEFAULTS, written)}>
                  offset {written.offset} of partition {written.partition_id}
                </a>
                .
              </p>
            </Note>
          )}
        </div>
      </div>
    </form>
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
              <TextField label="Value" value={header.text} onChange={(text) => change({ text })} />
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
