import type { DecodedRecord } from '@moldau/gateway';
import { useRef, useState } from 'preact/hooks';
import { fieldsIn } from '../api/search-query.ts';
import { visible } from '../text/visible.ts';
import { fieldNames } from './field-names.ts';

const SUGGESTIONS_MAX = 12;

interface ColumnPickerProps {
  readonly columns: string;
  readonly rows: readonly DecodedRecord[];
  readonly onChange: (columns: string) => void;
}

/** Buttons that choose the JSON fields which the list of records shows as columns, in place of the whole value. */
export function ColumnPicker({ columns, rows, onChange }: ColumnPickerProps) {
  const [typed, setTyped] = useState('');
  const chosen = fieldsIn(columns);
  // Remember the fields that were seen, so that the buttons keep their places while a new search has no records yet,
  // and while a live search replaces them.
  const seen = useRef<readonly string[]>([]);
  seen.current = [...new Set([...seen.current, ...fieldNames(rows)])].slice(0, SUGGESTIONS_MAX);
  const offered = [...new Set([...seen.current, ...chosen])];
  if (offered.length === 0) return null;
  const toggle = (field: string): void =>
    onChange((chosen.includes(field) ? chosen.filter((each) => each !== field) : [...chosen, field]).join());
  return (
    <form
      class="row column-picker"
      aria-label="Columns"
      onSubmit={(event) => {
        event.preventDefault();
        const added = fieldsIn(typed).map((field) => (/^(key|value)[.[]/.test(field) ? field : `value.${field}`));
        onChange([...chosen, ...added].join());
        setTyped('');
      }}
    >
      <span class="muted small">Columns</span>
      {offered.map((field) => (
        <button key={field} type="button" aria-pressed={chosen.includes(field)} onClick={() => toggle(field)}>
          {fieldTitle(field)}
        </button>
      ))}
      <input
        class="input"
        aria-label="Another field"
        placeholder="Other: lines[0].price"
        autocapitalize="off"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
    </form>
  );
}

export function fieldTitle(field: string): string {
  return visible(field.replace(/^value\./, ''));
}
