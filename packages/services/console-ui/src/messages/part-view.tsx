import type { DecodedPart } from '@moldau/gateway';
import { useMemo, useState } from 'preact/hooks';
import { useAction } from '../api/use-action.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { ErrorNote, Loaded, Note } from '../parts/states.tsx';
import { encoded } from '../state/address.ts';
import { formatBytes } from '../text/format.ts';
import { sentence } from '../text/visible.ts';
import { fromBase64, hexDump, hexOf, textOf } from './bytes.ts';
import { JsonText, PlainText } from './record-text.tsx';
import { copy, download } from './save.ts';

const HEX_BYTES_MAX = 16 * 1024;
const TYPES: Readonly<Record<DecodedPart['type'], string>> = {
  JSON: 'JSON',
  STRING: 'Text',
  HEX: 'Binary',
  BINARY: 'Binary',
  AVRO: 'Avro',
  PROTOBUF: 'Protobuf',
  JSONSCHEMA: 'JSON Schema',
  HIDDEN: 'Hidden',
};

type View = 'JSON' | 'Text' | 'Hex' | 'Schema';

interface PartViewProps {
  readonly part: 'key' | 'value';
  readonly decoded: DecodedPart | null;
  /** The bytes of the key or value in base64. These and the decoded form may be truncated. */
  readonly raw: DecodedPart | null;
  readonly fileName: string;
  /** Loads the whole key or value. */
  readonly whole: (format: 'auto' | 'base64') => Promise<string>;
}

export function isJson({ type }: DecodedPart): boolean {
  return type === 'JSON' || type === 'AVRO' || type === 'PROTOBUF' || type === 'JSONSCHEMA';
}

/** A key or a value, in the view that the user chooses. */
export function PartView({ part, decoded, raw, fileName, whole }: PartViewProps) {
  const title = part === 'key' ? 'Key' : 'Value';
  const action = useAction();
  const [chosen, setChosen] = useState<View>();
  const isShown = decoded !== null && raw !== null && decoded.type !== 'HIDDEN';
  const view = chosen ?? (decoded && isJson(decoded) ? 'JSON' : decoded?.type === 'BINARY' ? 'Hex' : 'Text');
  const schema = decoded?.schema_id ?? decoded?.schema_guid;
  const views: View[] = [
    ...(decoded && isJson(decoded) ? ['JSON' as const] : []),
    'Text',
    'Hex',
    ...(schema === undefined ? [] : ['Schema' as const]),
  ];
  const all = async (given: DecodedPart | null, format: 'auto' | 'base64'): Promise<string> =>
    given?.truncated ? await whole(format) : String(given?.data);
  const copied = async (): Promise<string> => {
    if (view === 'JSON' || view === 'Schema') return await all(decoded, 'auto');
    return (view === 'Hex' ? hexOf : textOf)(fromBase64(await all(raw, 'base64')));
  };
  return (
    <section class="stack part" aria-label={title}>
      <div class="row apart">
        <div class="row">
          <h3>{title}</h3>
          {decoded === null && <span class="muted">{part === 'key' ? 'none' : 'none: the record is a tombstone'}</span>}
          {decoded && <Badge tone="info">{TYPES[decoded.type]}</Badge>}
          {decoded?.masked && isShown && <Badge tone="warn">Masked</Badge>}
          {typeof decoded?.size === 'number' && <span class="small muted">{formatBytes(decoded.size)}</span>}
        </div>
        {isShown && (
          <div class="row">
            <fieldset class="views" aria-label={`View of the ${part}`}>
              {views.map((each) => (
                <button key={each} type="button" aria-pressed={each === view} onClick={() => setChosen(each)}>
                  {each}
                </button>
              ))}
            </fieldset>
            <Button
              look="quiet"
              label={`Copy the ${part}`}
              onClick={() => action.run(async () => copy(`the ${part}`, await copied()))}
            >
              Copy
            </Button>
            <Button
              look="quiet"
              label={`Download the ${part}`}
              onClick={() => action.run(async () => download(`${fileName}.bin`, fromBase64(await all(raw, 'base64'))))}
            >
              Download
            </Button>
          </div>
        )}
      </div>
      <ErrorNote error={action.error} />
      {decoded?.error !== undefined && <Note tone="warn">{sentence(decoded.error)}</Note>}
      {isShown && view !== 'Schema' && <Data view={view} decoded={decoded} raw={raw} />}
      {view === 'Schema' && schema !== undefined && <SchemaOfPart name={schema} />}
    </section>
  );
}

function Data({
  view,
  decoded,
  raw,
}: {
  readonly view: View;
  readonly decoded: DecodedPart;
  readonly raw: DecodedPart;
}) {
  return useMemo(() => {
    const bytes = fromBase64(String(raw.data));
    const isCut =
      view === 'JSON' ? decoded.truncated : raw.truncated || (view === 'Hex' && bytes.length > HEX_BYTES_MAX);
    const hexWidth = matchMedia('(max-width: 800px)').matches ? 8 : 16;
    return (
      <>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
        <pre class={`code mono record-data ${view === 'Hex' ? 'hex' : ''}`} tabIndex={0}>
          {view === 'JSON' && <JsonText text={String(decoded.data)} />}
          {view === 'Text' && <PlainText text={textOf(bytes)} />}
          {view === 'Hex' && hexDump(bytes.subarray(0, HEX_BYTES_MAX), hexWidth)}
        </pre>
        {isCut && <p class="small muted">This is only the start. A copy or a download has all of it.</p>}
      </>
    );
  }, [view, decoded, raw]);
}

function SchemaOfPart({ name }: { readonly name: number | string }) {
  const path =
    typeof name === 'number' ? encoded`/registry/schemas/ids/${name}` : encoded`/registry/schemas/guids/${name}`;
  const load = useGet<{ readonly schema: string; readonly schemaType?: string }>(path, 0);
  return (
    <Loaded load={load}>
      {({ schema, schemaType }) => (
        <>
          <p class="small muted">Schema {name} of the registry</p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
          <pre class="code mono record-data" tabIndex={0}>
            {schemaType === 'PROTOBUF' ? <PlainText text={schema} /> : <JsonText text={schema} />}
          </pre>
        </>
      )}
    </Loaded>
  );
}
