import { useLayoutEffect, useState } from 'preact/hooks';
import { SEARCH_DEFAULTS, type SearchQuery } from '../api/search-query.ts';
import { Button } from '../parts/button.tsx';
import { CheckField, SelectField, TextField } from '../parts/fields.tsx';
import { formatTime } from '../text/format.ts';

const ORDERS = [
  ['newest', 'Newest first'],
  ['oldest', 'Oldest first'],
  ['live', 'Live'],
] as const;
const KINDS = [
  ['text', 'Text'],
  ['key', 'Exact key'],
  ['pattern', 'Pattern'],
  ['cel', 'CEL'],
] as const;
const PARTS = [
  ['all', 'Everywhere'],
  ['key', 'Key'],
  ['value', 'Value'],
  ['headers', 'Headers'],
] as const;
const FORMATS = [
  ['auto', 'Automatic'],
  ['json', 'JSON'],
  ['text', 'Text'],
  ['hex', 'Hex'],
  ['base64', 'Base64'],
  ['schema', 'By schema'],
] as const;
const ISOLATIONS = [
  ['read-committed', 'Committed'],
  ['read-uncommitted', 'Also open, aborted'],
] as const;
const LIMITS = ['20', '100', '500', '1000'];

const EXAMPLES: Readonly<Record<string, string>> = {
  text: 'Text in the key, the value or a header',
  key: 'The whole key; a topic with an index needs no scan',
  pattern: 'order-\\d+ (a regular expression of RE2)',
  cel: 'value.price > 100 && headers.source == "web"',
};

const FIRST_ROW: readonly string[] = ['filter', 'by', 'order', 'columns'];

interface SearchFormProps {
  readonly given: SearchQuery;
  readonly onSearch: (query: SearchQuery) => void;
}

/** The form of a search for records. Enter starts the search, and so does a change of a list or a check box. */
export function SearchForm({ given, onSearch }: SearchFormProps) {
  const [draft, setDraft] = useState(given);
  useLayoutEffect(() => setDraft(given), [given]);
  const changed = Object.entries(SEARCH_DEFAULTS).filter(
    ([name, value]) => !FIRST_ROW.includes(name) && given[name as keyof SearchQuery] !== value,
  ).length;
  const [isOpen] = useState(changed > 0);
  const typed = (name: keyof SearchQuery) => ({
    value: draft[name],
    onChange: (value: string) => setDraft({ ...draft, [name]: value }),
  });
  const chosen = (name: keyof SearchQuery) => ({
    value: draft[name],
    onChange: (value: string) => onSearch({ ...draft, [name]: value }),
  });
  const checked = (name: keyof SearchQuery) => ({
    value: draft[name] === 'true',
    onChange: (value: boolean) => onSearch({ ...draft, [name]: String(value) }),
  });
  // Convert between the field, which shows local time in seconds, and the address, which has Unix ms so that a link
  // means the same in each time zone.
  const timed = (name: 'since' | 'until', withinMs: number) => ({
    value: /^\d+$/.test(draft[name]) ? formatTime(draft[name]).replace(' ', 'T') : '',
    onChange: (text: string) => {
      const unixMs = new Date(text).getTime();
      if (text === '' || unixMs >= 0) setDraft({ ...draft, [name]: text && String(unixMs + withinMs) });
    },
  });
  const isLive = draft.order === 'live';
  const isTextual = draft.by === 'text' || draft.by === 'pattern';
  return (
    <search class="card card-body">
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          onSearch(draft);
        }}
      >
        <div class={`search-line ${draft.by === 'text' ? '' : 'is-code'}`}>
          <SelectField label="Order" options={ORDERS} {...chosen('order')} />
          <SelectField label="Filter by" options={KINDS} {...typed('by')} />
          <TextField label="Filter" placeholder={EXAMPLES[draft.by]} {...typed('filter')} />
          <Button look="primary">Search</Button>
        </div>
        {draft.by === 'cel' && (
          <p class="small muted">
            CEL has <code>key</code>, <code>value</code>, <code>headers</code>, <code>key_text</code>,{' '}
            <code>value_text</code>, <code>partition</code>, <code>offset</code> and <code>timestamp</code>. Test for a
            field with <code>has(value.name)</code>.
          </p>
        )}
        <details open={isOpen}>
          <summary>Partitions, offset, time and formats{changed > 0 && ` (${changed} set)`}</summary>
          <div class="stack">
            <div class="fields search-fields">
              <TextField label="Partitions" placeholder="All, or 0,2,5-9" {...typed('partitions')} />
              <TextField label="Start at offset" type="whole" {...typed('offset')} />
              <TextField label="Since" type="datetime-local" {...timed('since', 0)} />
              {!isLive && <TextField label="Until" type="datetime-local" {...timed('until', 999)} />}
              {!isLive && (
                <SelectField
                  label="Records at a time"
                  options={[...new Set([...LIMITS, draft.limit])]}
                  {...chosen('limit')}
                />
              )}
              {isTextual && <SelectField label="Look in" options={PARTS} {...chosen('in')} />}
              <SelectField label="Key as" options={FORMATS} {...chosen('key_format')} />
              <SelectField label="Value as" options={FORMATS} {...chosen('value_format')} />
              <SelectField label="Transactions" options={ISOLATIONS} {...chosen('isolation')} />
            </div>
            <div class="row search-checks">
              {isTextual && <CheckField label="Match case" {...checked('match_case')} />}
              {!isLive && <CheckField label="Count all matches" {...checked('count')} />}
              <Button look="quiet" onClick={() => onSearch(SEARCH_DEFAULTS)}>
                Reset the search
              </Button>
            </div>
          </div>
        </details>
      </form>
    </search>
  );
}
