import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from './icon.tsx';

export interface ButtonProps {
  readonly children: ComponentChildren;
  /** The button's style: `primary` for the main action of a page, `quiet` within a table. */
  readonly look?: 'primary' | 'quiet' | undefined;
  readonly danger?: boolean | undefined;
  readonly icon?: IconName | undefined;
  /** The name for screen readers, where the text alone does not say which row is meant. */
  readonly label?: string | undefined;
  /** Makes the button ignore clicks. Unlike with the HTML attribute `disabled`, the button keeps the focus. */
  readonly disabled?: boolean | undefined;
  /** Handles a click. Default: the button submits its form. */
  readonly onClick?: (() => void) | undefined;
}

/** A button. */
export function Button({ children, look, danger, icon, label, disabled, onClick }: ButtonProps) {
  return (
    <button
      type={onClick === undefined ? 'submit' : 'button'}
      class={`button ${look ?? ''} ${danger ? 'danger' : ''}`}
      aria-label={label}
      aria-disabled={disabled}
      onClick={(event) => (disabled ? event.preventDefault() : onClick?.())}
    >
      {icon && <Icon name={icon} />}
      {children}
    </button>
  );
}
