import type { ComponentChildren } from 'preact';
import type { Needs } from '../api/rights.ts';
import type { ButtonProps } from './button.tsx';
import { ChangeButton, FormDialog } from './dialog.tsx';

interface ConfirmButtonProps extends Omit<ButtonProps, 'onClick' | 'children'> {
  /** The text of the button that opens the dialog, and of the dialog's button that makes the change. */
  readonly text: string;
  readonly needs?: Needs | undefined;
  readonly question: string;
  readonly onConfirm: () => Promise<string>;
  /** The dialog's text, which says what the change will do. */
  readonly children: ComponentChildren;
}

/**
 * A button for a change that needs no input. It opens a dialog that says what will happen, and asks for confirmation.
 */
export function ConfirmButton({ text, question, onConfirm, children, ...button }: ConfirmButtonProps) {
  return (
    <ChangeButton
      {...button}
      dialog={(close) => (
        <FormDialog title={question} submit={text} danger={button.danger} onSubmit={onConfirm} onClose={close}>
          <p>{children}</p>
        </FormDialog>
      )}
    >
      {text}
    </ChangeButton>
  );
}
