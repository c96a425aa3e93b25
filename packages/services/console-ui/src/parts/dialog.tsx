import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAction } from '../api/use-action.ts';
import { reloadAll } from '../api/use-load.ts';
import type { Address } from '../state/address.ts';
import { useAddress } from '../state/navigation.ts';
import { useSession } from '../state/session.ts';
import { visible } from '../text/visible.ts';
import { Button, type ButtonProps } from './button.tsx';
import { TextField } from './fields.tsx';
import { ErrorNote } from './states.tsx';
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
    // Only `close` gives the focus back to the button that opened the dialog.
    return () => dialog?.close();
  }, []);
  // A dialog in a row of a table stops being modal when a poll moves the row.
  useLayoutEffect(() => {
    const dialog = element.current;
    if (!dialog?.open || dialog.matches(':modal')) return;
    dialog.open = false;
    dialog.showModal();
  });
  // The event of `close` comes later, when another page may be open.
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
  readonly danger?: boolean | undefined;
  /** The user must type this name first. For changes that destroy records. */
  readonly confirmName?: string;
  readonly disabled?: boolean;
  /** More buttons, before the two of the dialog. */
  readonly buttons?: ComponentChildren;
  /** Makes the change, and returns the sentence that reports it. If it fails, the dialog stays and shows why. */
  readonly onSubmit: () => Promise<string>;
  readonly children: ComponentChildren;
}

/** A dialog that makes one change. A change that was sent cannot be cancelled, so the dialog waits for its outcome. */
export function FormDialog({
  submit,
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
    // A change that fails may have been made in part.
    announce(await onSubmit().finally(reloadAll));
    dialog.onClose();
  };
  const unconfirmed = confirmName !== undefined && typed !== confirmName;
  return (
    <Dialog {...dialog} busy={action.busy}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          action.run(change);
        }}
      >
        {children}
        {confirmName !== undefined && (
          <TextField label={`Type ${confirmName} to confirm`} value={typed} onChange={setTyped} />
        )}
        <ErrorNote error={action.error} />
        <div class="row end">
          {buttons}
          <Button disabled={action.busy} onClick={dialog.onClose}>
            Cancel
          </Button>
          <Button look="primary" danger={danger} disabled={action.busy || unconfirmed || disabled}>
            {submit}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}

interface ChangeButtonProps extends Omit<ButtonProps, 'onClick'> {
  readonly dialog: (close: () => void) => ComponentChildren;
}

/**
 * A button that opens the dialog of a change. A read-only console does not show it. The dialog keeps the data of the
 * click, so a poll cannot turn it to another item, and it ends when the address changes.
 */
export function ChangeButton({ dialog, ...button }: ChangeButtonProps) {
  const address = useAddress();
  const [open, setOpen] = useState<Pick<ChangeButtonProps, 'dialog'> & { readonly address: Address }>();
  if (useSession().is_read_only) return null;
  return (
    <>
      <Button {...button} onClick={() => setOpen({ dialog, address })} />
      {open?.address === address && open.dialog(() => setOpen(undefined))}
    </>
  );
}
