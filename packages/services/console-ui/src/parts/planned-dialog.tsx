import type { PlannedEffects } from '@moldau/gateway';
import type { ComponentChildren, ComponentProps } from 'preact';
import { useLoad } from '../api/use-load.ts';
import { sentence } from '../text/visible.ts';
import { FormDialog } from './dialog.tsx';
import { Note } from './states.tsx';

interface PlannedDialogProps extends Omit<ComponentProps<typeof FormDialog>, 'disabled' | 'children'> {
  readonly children?: ComponentChildren;
  /** What the plan depends on: its path, and the values of the fields. */
  readonly inputs: readonly string[];
  readonly plan: (signal: AbortSignal) => Promise<PlannedEffects>;
}

/**
 * A dialog that shows the effects of its change as the server plans them, anew for each input. The change waits for its
 * plan. A refusal shows only when the button is pressed, because half-typed values are usually wrong.
 */
export function PlannedDialog({ inputs, plan, onSubmit, children, ...dialog }: PlannedDialogProps) {
  const { data, error } = useLoad(JSON.stringify(['plan', dialog.submit, ...inputs]), plan, 0);
  return (
    <FormDialog
      {...dialog}
      disabled={data === undefined && error === undefined}
      onSubmit={() => (data === undefined ? Promise.reject(error) : onSubmit())}
    >
      {children}
      <div aria-live="polite" hidden={!data?.effects.length}>
        <Note tone="warn">{data?.effects.map((effect) => `${sentence(effect)}.`).join(' ')}</Note>
      </div>
    </FormDialog>
  );
}
