import type { DecodedPart, DecodedRecord } from '@moldau/gateway';
import type { ComponentChildren } from 'preact';
import { onTopic, useMay } from '../api/rights.ts';
import { placeText, type RecordPlace, SEARCH_DEFAULTS, searchLink } from '../api/search-query.ts';
import { useAction } from '../api/use-action.ts';
import { useLoad } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { ErrorNote, Loaded } from '../parts/states.tsx';
import { link, queryOf } from '../state/address.ts';
import { formatTime, pluralize } from '../text/format.ts';
import { isMasked, loadRecord } from './one-record.ts';
import { isJson, PartView } from './part-view.tsx';
import { PlainText } from './record-text.tsx';
import { copy, download } from './save.ts';

/** The most characters of a key or value that are shown. A copy or a download has all of them. */
const SHOWN_LENGTH_MAX = 100_000;
const HEADERS_SHOWN_MAX = 200;

interface RecordDialogProps {
  readonly topic: string;
  readonly place: RecordPlace;
  /** The buttons that lead to other records. */
  readonly steps: ComponentChildren;
  readonly onClose: () => void;
}

/**
 * The dialog that shows one whole record. It loads the record by partition and offset, so its link works without the
 * list.
 */
export function RecordDialog({ topic, place, steps, onClose }: RecordDialogProps) {
  const mayProduce = useMay(onTopic('WRITE', topic));
  const action = useAction();
  const load = useLoad(
    `record ${topic} ${placeText(place)}`,
    async (signal) => ({
      decoded: await loadRecord(topic, place, { format: 'auto', lengthMax: SHOWN_LENGTH_MAX, signal }),
      raw: await loadRecord(topic, place, { format: 'base64', lengthMax: SHOWN_LENGTH_MAX, signal }),
    }),
    0,
  );
  const name = `${topic}-${placeText(place)}`;
  const whole = (format: 'auto' | 'base64'): Promise<DecodedRecord> => loadRecord(topic, place, { format });
  const address = new URL(searchLink(topic, SEARCH_DEFAULTS, place), location.href).href;
  return (
    <Dialog title={`Offset ${place.offset} of partition ${place.partition_id}`} wide onClose={onClose}>
      <div class="row record-actions">
        <Button onClick={onClose}>Close</Button>
        <Button onClick={() => action.run(() => copy('the link', address))}>Copy link</Button>
        {load.data && (
          <Button onClick={() => action.run(async () => download(`${name}.json`, recordJson(await whole('auto'))))}>
            Download record
          </Button>
        )}
        {load.data && mayProduce && !isMasked(load.data.raw) && (
          <a class="button" href={link`/topics/${topic}/produce` + queryOf({ record: placeText(place) })}>
            Send again…
          </a>
        )}
        {steps}
      </div>
      <ErrorNote error={action.error} />
      <Loaded load={load}>
        {({ decoded, raw }) => (
          <>
            <p class="muted">
              {decoded.timestamp < 0
                ? 'The record has no timestamp.'
                : `${formatTime(decoded.timestamp, { exact: true })} (${decoded.timestamp} in Unix ms)`}
            </p>
            {(['key', 'value'] as const).map((part) => (
              <PartView
                key={name + part}
                part={part}
                decoded={decoded[part]}
                raw={raw[part]}
                fileName={`${name}-${part}`}
                whole={async (format) => String((await whole(format))[part]?.data)}
              />
            ))}
            <Headers record={decoded} />
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

function Headers({ record }: { readonly record: DecodedRecord }) {
  const shown = record.headers.slice(0, HEADERS_SHOWN_MAX);
  const more = record.headers.length - shown.length + (record.headers_omitted ?? 0);
  return (
    <section class="stack part" aria-label="Headers">
      <div class="row">
        <h3>Headers</h3>
        {shown.length + more === 0 && <span class="muted">none</span>}
      </div>
      {shown.length > 0 && (
        <dl class="facts mono record-headers">
          {shown.flatMap(({ name, value }, at) => [
            <dt key={`name ${at}`}>
              <PlainText text={name} />
            </dt>,
            <dd key={`value ${at}`}>
              {value === null && <Badge>null</Badge>}
              {value?.type === 'HIDDEN' && <Badge>hidden</Badge>}
              {value?.type === 'BINARY' && <Badge>base64</Badge>} <PlainText text={String(value?.data ?? '')} />
              {value?.truncated && '…'}
            </dd>,
          ])}
        </dl>
      )}
      {more > 0 && <p class="small muted">The download of the record has {pluralize(more, 'more header')}.</p>}
    </section>
  );
}

/**
 * Returns a record as JSON, in the form of the API. A key or value that is JSON is inserted as text, so that its
 * numbers keep all digits.
 */
function recordJson({ key, value, headers, ...place }: DecodedRecord): string {
  const named = headers.map((header) => `{"name":${JSON.stringify(header.name)},"value":${partJson(header.value)}}`);
  return `${JSON.stringify(place).slice(0, -1)},"key":${partJson(key)},"value":${partJson(value)},"headers":[${named.join(',')}]}\n`;
}

function partJson(part: DecodedPart | null): string {
  if (part === null || !isJson(part)) return JSON.stringify(part);
  const { data, ...rest } = part;
  return `${JSON.stringify(rest).slice(0, -1)},"data":${String(data)}}`;
}
