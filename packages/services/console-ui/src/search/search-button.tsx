import { useState } from 'preact/hooks';
import { Icon } from '../parts/icon.tsx';
import { plainKey, useKeys } from '../state/keys.ts';
import type { Named } from './rank.ts';
import { SearchDialog } from './search-dialog.tsx';

/**
 * The button that opens the search over all names. The dialog's code is loaded with the first page, so that no
 * keystroke is lost while it loads.
 */
export function SearchButton({ pages }: { readonly pages: readonly Named[] }) {
  const [isOpen, setOpen] = useState(false);
  useKeys((event) => {
    const isShortcut = plainKey(event) === '/' || (event.key === 'k' && (event.ctrlKey || event.metaKey));
    // Ignore the shortcut while another dialog is open, because leaving that dialog would discard what was typed there.
    return isShortcut && (isOpen || document.querySelector('dialog[open]') === null)
      ? () => setOpen(!isOpen)
      : undefined;
  });
  return (
    <>
      <button
        type="button"
        class="button finder-button"
        aria-keyshortcuts="Control+K Meta+K /"
        onClick={() => setOpen(true)}
      >
        <Icon name="search" />
        Go to…
        <kbd>/</kbd>
      </button>
      {isOpen && <SearchDialog pages={pages} onClose={() => setOpen(false)} />}
    </>
  );
}
