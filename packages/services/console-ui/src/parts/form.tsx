/**
 * The rule of all forms: an error belongs to the inputs that it was made for. A form has one action, which all its
 * buttons share, so it shows at most one error, and that goes when a field changes.
 */
import { type ComponentChildren, createContext } from 'preact';
import { useContext, useLayoutEffect, useState } from 'preact/hooks';
import { ApiError } from '../api/request.ts';
import type { Action } from '../api/use-action.ts';
import { sentence } from '../text/visible.ts';
import { Button, type ButtonProps } from './button.tsx';
import { ErrorNote } from './states.tsx';

/** How errors name a field. */
export interface FieldNames {
  /** An error whose message begins with the label and a colon is about the field. */
  readonly label: string;
  /** Its name in the request, by which the server rejects it. Default: the label, as in `before_offset`. */
  readonly name?: string | undefined;
  /** Whether it is in each line of a list, so that its label does not identify it. No error is then shown at it. */
  readonly isRepeated?: boolean | undefined;
}

const Shared = createContext<{ readonly action: Action; readonly fields: Set<FieldNames> } | undefined>(undefined);

interface FormProps {
  readonly action: Action;
  readonly class?: string;
  /** What Enter and a button without `onClick` do. Default: nothing. */
  readonly onSubmit?: () => Promise<unknown>;
  /** They include a {@link FormError}. */
  readonly children: ComponentChildren;
}

export function Form({ action, class: style = 'stack', onSubmit, children }: FormProps) {
  const [fields] = useState(() => new Set<FieldNames>());
  return (
    <form
      class={style}
      // A list reports a choice only after this event, and a render in between would undo the choice.
      onInput={({ target }) => isTyped(target) && action.forget()}
      onChange={({ target }) => !isTyped(target) && action.forget()}
      onSubmit={(event) => {
        event.preventDefault();
        if (onSubmit !== undefined) action.run(onSubmit);
      }}
    >
      <Shared.Provider value={{ action, fields }}>{children}</Shared.Provider>
    </form>
  );
}

function isTyped(target: EventTarget | null): boolean {
  return target instanceof Element && !target.matches('select, [type="checkbox"]');
}

/** A button whose work is the action of its form, such as a check of the inputs. */
export function FormButton({ work, ...button }: Omit<ButtonProps, 'onClick'> & { work(): Promise<unknown> }) {
  const action = useContext(Shared)?.action;
  return <Button {...button} disabled={action?.busy || button.disabled} onClick={() => action?.run(work)} />;
}

/** Shows the error of the form, unless a field shows it. */
export function FormError() {
  const form = useContext(Shared);
  return form === undefined || blamed(form) !== undefined ? null : <ErrorNote error={form.action.error} />;
}

/** Returns what the error of the form says about a field; undefined if it is not about that field alone. */
export function useFieldError({ label, name, isRepeated }: FieldNames): string | undefined {
  const shared = useContext(Shared);
  const form = isRepeated ? undefined : shared;
  useLayoutEffect(() => {
    const field = { label, name };
    form?.fields.add(field);
    return () => void form?.fields.delete(field);
  }, [form?.fields, label, name]);
  const found = form && blamed(form);
  return found?.label === label ? found.reason : undefined;
}

function blamed({ action: { error }, fields }: { readonly action: Action; readonly fields: ReadonlySet<FieldNames> }) {
  if (!(error instanceof Error)) return undefined;
  const flaw = error instanceof ApiError ? error.flaw : undefined;
  const rejected = flaw?.field.match(/[a-z_]+/g)?.at(-1);
  const [field, ...others] = [...fields].filter(({ label, name = label.toLowerCase().replaceAll(' ', '_') }) =>
    flaw === undefined ? error.message.startsWith(`${label}: `) : name === rejected,
  );
  if (field === undefined || others.length > 0) return undefined;
  return { label: field.label, reason: sentence(flaw?.reason ?? error.message.slice(field.label.length + 2)) };
}

/** Returns the last verdict, as long as the inputs are those that it was made for, and the function that sets it. */
export function useVerdict<T>(inputs: unknown): readonly [T | undefined, (verdict: T | undefined) => void] {
  const key = JSON.stringify(inputs);
  const [last, setLast] = useState<{ readonly key: string; readonly verdict: T | undefined }>();
  return [last?.key === key ? last.verdict : undefined, (verdict) => setLast({ key, verdict })];
}
