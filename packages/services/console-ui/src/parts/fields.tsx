import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect } from 'preact/hooks';
import { visible } from '../text/visible.ts';
import { type FieldNames, useFieldError } from './form.tsx';

interface FieldProps<T> extends FieldNames {
  readonly value: T;
  readonly onChange: (value: T) => void;
  readonly hint?: ComponentChildren;
  /** What is wrong with the value. It takes the place of the hint. */
  readonly error?: string | undefined;
  readonly required?: boolean | undefined;
}

interface TextFieldProps extends FieldProps<string> {
  /** The type of the input. `whole` accepts only digits, and does not round long numbers. */
  readonly type?: 'text' | 'password' | 'whole' | 'datetime-local';
  readonly placeholder?: string | undefined;
  readonly autocomplete?: string;
  /** Values to choose from, for the type `text`. */
  readonly suggestions?: readonly string[] | undefined;
}

/** A field for one line of text. */
export function TextField({ type = 'text', placeholder, autocomplete = 'off', suggestions, ...field }: TextFieldProps) {
  const list = useId();
  const attributes = {
    text: { type: 'text', list: suggestions && list },
    password: { type: 'password' },
    whole: { inputMode: 'numeric', pattern: '[0-9]+', title: 'A whole number' },
    'datetime-local': { type: 'datetime-local', step: 1 },
  } as const;
  return (
    <Field {...field}>
      {(control) => (
        <>
          <input
            {...control}
            {...attributes[type]}
            placeholder={placeholder}
            autocomplete={autocomplete}
            autocapitalize="off"
            spellcheck={false}
            onInput={(event) => field.onChange(event.currentTarget.value)}
          />
          {suggestions && (
            <datalist id={list}>
              {suggestions.map((suggestion) => (
                <option key={suggestion} value={suggestion} />
              ))}
            </datalist>
          )}
        </>
      )}
    </Field>
  );
}

/** A field for several lines of code or data. */
export function TextArea({
  rows = 6,
  placeholder,
  ...field
}: FieldProps<string> & { readonly rows?: number; readonly placeholder?: string | undefined }) {
  return (
    <Field {...field}>
      {(control) => (
        <textarea
          {...control}
          rows={rows}
          placeholder={placeholder}
          autocapitalize="off"
          spellcheck={false}
          onInput={(event) => field.onChange(event.currentTarget.value)}
        />
      )}
    </Field>
  );
}

interface SelectFieldProps<T extends string> extends FieldProps<T> {
  /** The choices of a list: values, or values with their texts. */
  readonly options: readonly (T | readonly [value: T, text: string])[];
}

/** A field to choose one of several values. */
export function SelectField<T extends string>({ options, ...field }: SelectFieldProps<T>) {
  const pairs = options.map((option) => (typeof option === 'string' ? ([option, option] as const) : option));
  return (
    <Field {...field}>
      {(control) => (
        <select
          {...control}
          onChange={(event) => field.onChange(pairs[event.currentTarget.selectedIndex]?.[0] ?? field.value)}
        >
          {pairs.map(([value, text]) => (
            <option key={value} value={value}>
              {visible(text)}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

/** A check box. */
export function CheckField({ label, value, onChange }: Pick<FieldProps<boolean>, 'label' | 'value' | 'onChange'>) {
  return (
    <label class="check">
      <input type="checkbox" checked={value} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  );
}

interface Control {
  readonly id: string;
  readonly class: string;
  readonly value: string;
  readonly required: boolean;
  readonly 'aria-invalid': boolean;
  readonly 'aria-describedby': string | undefined;
}

type FrameProps = Omit<FieldProps<string>, 'onChange'> & { readonly children: (control: Control) => ComponentChildren };

function Field({ label, name, isRepeated, value, hint, error: given, required = false, children }: FrameProps) {
  const id = useId();
  const ofForm = useFieldError({ label, name, isRepeated });
  const error = ofForm ?? given;
  useLayoutEffect(() => {
    if (ofForm === undefined) return;
    const control = document.getElementById(id);
    control?.closest('details')?.setAttribute('open', '');
    control?.focus();
  }, [ofForm, id]);
  const below = error ?? hint;
  const described = below === undefined ? undefined : `${id}-below`;
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({
        id,
        class: 'input',
        value,
        required,
        'aria-invalid': error !== undefined,
        'aria-describedby': described,
      })}
      {below !== undefined && (
        <p
          id={described}
          class={error === undefined ? 'small muted' : 'small bad'}
          role={ofForm === undefined ? undefined : 'alert'}
        >
          {ofForm !== undefined && <span class="unseen">{label}: </span>}
          {below}
        </p>
      )}
    </div>
  );
}
