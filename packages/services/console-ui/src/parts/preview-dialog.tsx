import type { ComponentChildren } from 'preact';
import { FormDialog } from './dialog.tsx';
import { FormButton, useVerdict } from './form.tsx';

interface PreviewDialogProps<Plan> {
  readonly title: string;
  readonly submit: string;
  readonly danger?: boolean;
  readonly confirmName?: string;
  /** The values of all fields of the dialog. If one changes, the preview is discarded. */
  readonly inputs: readonly (string | boolean)[];
  readonly preview: () => Promise<Plan>;
  readonly show: (plan: Plan) => ComponentChildren;
  readonly canApply: (plan: Plan) => boolean;
  /** Makes exactly the change that the preview has shown, and returns the sentence that reports it. */
  readonly apply: (plan: Plan) => Promise<string>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A dialog that shows a preview of a change, and allows the change only after that. */
export function PreviewDialog<Plan>({
  inputs,
  preview,
  show,
  canApply,
  apply,
  children,
  ...dialog
}: PreviewDialogProps<Plan>) {
  const [plan, setPlan] = useVerdict<Plan>(inputs);
  const load = async (): Promise<void> => {
    setPlan(undefined);
    setPlan(await preview());
  };
  return (
    <FormDialog
      {...dialog}
      wide
      disabled={plan === undefined || !canApply(plan)}
      onSubmit={() => (plan === undefined ? Promise.reject(new Error('Look at the preview first.')) : apply(plan))}
      buttons={
        <FormButton look={plan === undefined ? 'primary' : undefined} work={load}>
          Preview
        </FormButton>
      }
    >
      {children}
      <p class="unseen" role="status">
        {plan !== undefined && 'The preview is ready.'}
      </p>
      {plan !== undefined && show(plan)}
    </FormDialog>
  );
}
