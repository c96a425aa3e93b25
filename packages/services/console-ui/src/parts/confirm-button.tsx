import type { ComponentChildren } from 'preact';
import type { ButtonProps } from './button.tsx';
import { ChangeButton, FormDialog } from './dialog.tsx';

interface ConfirmButtonProps extends Omit<ButtonProps, 'onClick' | 'children'> {
  /** The text of both buttons: the one that asks, and the one that makes the change. */
  readonly text: string;
  readonly question: string;
  readonly onConfirm: () => Promise<string>;
  /** What will happen. */
  readonly children: ComponentChildren;
}

/** A change without fields: the button asks, and says what will happen. */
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
