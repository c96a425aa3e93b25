import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Needs, useMay } from '../api/rights.ts';
import { useAction } from '../api/use-action.ts';
import { reloadAll } from '../api/use-load.ts';
import { visible } from '../text/visible.ts';
import { Button, type ButtonProps } from './button.tsx';
import { TextField } from './fields.tsx';
import { Form, FormError } from './form.tsx';
import { type DialogMaker, openDialog } from './open-dialogs.tsx';
import { announce } from './toasts.tsx';

interface DialogProps {
  readonly title: string;
  readonly wide?: boolean | undefined;
  /** Whether to ignore Escape, which otherwise closes the dialog. */
  readonly busy?: boolean;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A modal dialog that is open while it is rendered. The browser keeps the focus within it, and closes it on Escape. */
export function Dialog({ title, wide, busy, onClose, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    // Call `close` before the dialog is removed, because only that returns the focus to the button that opened it.
    return () => dialog?.close();
  }, []);
  // Ignore the event `close` after the dialog is removed, because it comes late, when another page may be open.
  const closed = (): void => {
    if (element.current !== null) onClose();
  };
  return (
    <dialog
      ref={element}
      class={wide ? 'wide' : ''}
      aria-labelledby={id}
      onCancel={(event) => busy && event.preventDefault()}
      onClose={closed}
    >
      <div class="stack">
        <h2 id={id}>{visible(title)}</h2>
        {children}
      </div>
    </dialog>
  );
}

interface FormDialogProps extends Omit<DialogProps, 'children' | 'busy'> {
  /** The text of the button that makes the change. */
  readonly submit: string;
  /** The text of the button that leaves. Default `Cancel`. */
  readonly dismiss?: string;
  readonly danger?: boolean | undefined;
  /** A name that the user must type to confirm. It is for changes that destroy records. */
  readonly confirmName?: string;
  readonly disabled?: boolean;
  /** Further buttons, which are shown before the dialog's own two. One that can fail is a `FormButton`. */
  readonly buttons?: ComponentChildren;
  /** Makes the change, and returns the sentence that reports it. If it fails, the dialog stays and shows why. */
  readonly onSubmit: () => Promise<string>;
  readonly children: ComponentChildren;
}

/** A dialog that makes one change. A change that was sent cannot be cancelled, so the dialog waits for its outcome. */
export function FormDialog({
  submit,
  dismiss = 'Cancel',
  danger,
  confirmName,
  disabled,
  buttons,
  onSubmit,
  children,
  ...dialog
}: FormDialogProps) {
  const action = useAction();
  const [typed, setTyped] = useState('');
  const change = async (): Promise<void> => {
    // Reload the page's data also after a failure, because the change may have been made in part.
    announce(await onSubmit().finally(reloadAll));
    dialog.onClose();
  };
  const unconfirmed = confirmName !== undefined && typed !== confirmName;
  return (
    <Dialog {...dialog} busy={action.busy}>
      <Form action={action} onSubmit={change}>
        {children}
        {confirmName !== undefined && (
          <TextField label={`Type ${confirmName} to confirm`} value={typed} onChange={setTyped} />
        )}
        <FormError />
        <div class="row end">
          {buttons}
          <Button disabled={action.busy} onClick={dialog.onClose}>
            {dismiss}
          </Button>
          <Button look="primary" danger={danger} disabled={action.busy || unconfirmed || disabled}>
            {submit}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}

interface ChangeButtonProps extends Omit<ButtonProps, 'onClick'> {
  /** Default: Alter on the cluster. */
  readonly needs?: Needs | undefined;
  readonly dialog: DialogMaker;
}

/**
 * A button that opens the dialog of a change. Only a viewer who may make the change sees it. The dialog keeps the data from the
 * time of the click, so that newly polled data cannot point it at another item. It closes when the page's address
 * changes.
 */
export function ChangeButton({ needs, dialog, ...button }: ChangeButtonProps) {
  if (!useMay(needs)) return null;
  return <Button {...button} onClick={() => openDialog(dialog)} />;
}
