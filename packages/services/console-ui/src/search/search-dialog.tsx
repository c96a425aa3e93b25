import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { lacksRows } from '../api/last-known.ts';
import { useGet } from '../api/use-load.ts';
import { Badge } from '../parts/badge.tsx';
import { Button } from '../parts/button.tsx';
import { Dialog } from '../parts/dialog.tsx';
import { Icon } from '../parts/icon.tsx';
import { Name } from '../parts/name.tsx';
import { useKeys } from '../state/keys.ts';
import { navigate } from '../state/navigation.ts';
import { useSession } from '../state/session.ts';
import { pluralize } from '../text/format.ts';
import { type Entry, type Named, rank } from './rank.ts';
import { SECTIONS, sourcesOf } from './sources.ts';

const SHOWN_MAX = 30;

/** The dialog that searches all names. It loads them each time it opens, and searches them in the browser. */
export function SearchDialog({ pages, onClose }: { readonly pages: readonly Named[]; readonly onClose: () => void }) {
  const { entries, loading, missing } = useNames();
  const [text, setText] = useState('');
  // Remember the selected entry by its key, so that names which arrive later do not move the selection to another
  // entry.
  const [chosenKey, choose] = useState<string>();
  const found = useMemo(() => {
    const asPage = (page: Named): Entry => ({ ...page, kind: 'Page' });
    return text.trim() === '' ? pages.map(asPage) : rank([...[...pages, ...SECTIONS].map(asPage), ...entries], text);
  }, [pages, entries, text]);
  const shown = found.slice(0, SHOWN_MAX);
  const at = Math.max(
    0,
    shown.findIndex((entry) => keyOf(entry) === chosenKey),
  );
  const chosen = shown[at];
  useLayoutEffect(() => void document.getElementById(`found-${at}`)?.scrollIntoView({ block: 'nearest' }), [at, text]);
  const open = ({ href }: Entry): void => {
    onClose();
    navigate(href);
  };
  useKeys(({ key, target }) => {
    if (chosen === undefined || target instanceof HTMLButtonElement) return undefined;
    if (key === 'Enter') return () => open(chosen);
    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    return step === undefined ? undefined : () => choose(keyOf(shown.at((at + step) % shown.length) ?? chosen));
  });
  return (
    <Dialog title="Search all names" onClose={onClose}>
      <div class="finder-field">
        <Icon name="search" />
        <input
          role="combobox"
          aria-label="Name"
          aria-expanded={chosen !== undefined}
          aria-controls="found"
          aria-activedescendant={chosen && `found-${at}`}
          placeholder="Topic, group, queue, connector…"
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          maxLength={300}
          value={text}
          onInput={({ currentTarget }) => {
            setText(currentTarget.value);
            choose(undefined);
          }}
        />
        <Button look="quiet" onClick={onClose}>
          Close
        </Button>
      </div>
      <div id="found" class="finder-list" role="listbox" aria-label="Matches" hidden={chosen === undefined}>
        {shown.map((entry, index) => (
          <a
            key={keyOf(entry)}
            id={`found-${index}`}
            role="option"
            aria-selected={index === at}
            tabIndex={-1}
            href={entry.href}
            onClick={onClose}
          >
            <Name>{entry.name}</Name> <Badge>{entry.isInternal ? 'Internal topic' : entry.kind}</Badge>
          </a>
        ))}
      </div>
      <div class="finder-foot row apart small muted">
        <span role="status">
          {text.trim() !== '' &&
            `${pluralize(found.length, 'match', 'matches')}${found.length > SHOWN_MAX ? `, the first ${SHOWN_MAX} shown` : ''}. `}
          {loading !== '' && `Still loading: ${loading}. `}
          {missing !== '' && <span class="warn">Could not search all: {missing}.</span>}
        </span>
        <span class="finder-keys">
          <kbd>↑</kbd> <kbd>↓</kbd> choose <kbd>Enter</kbd> open
        </span>
      </div>
    </Dialog>
  );
}

function useNames() {
  const [sources] = useState(sourcesOf(useSession()));
  // Hooks in a loop are safe here, because the list of sources never changes.
  const loads = sources.map((source) => ({ ...source, ...useGet<unknown>(source.path, 0) }));
  const kindsOf = (some: typeof loads): string =>
    [...new Set(some.map(({ kind }) => `${kind.toLowerCase()}s`))].join(', ');
  const entries = useMemo(
    () =>
      loads.flatMap(({ kind, names, data }) =>
        data === undefined ? [] : names(data).map((each) => ({ ...each, kind })),
      ),
    loads.map(({ data }) => data),
  );
  return {
    entries,
    loading: kindsOf(
      loads.filter(({ data, error, oldAtMs }) => error === undefined && (data === undefined || oldAtMs !== undefined)),
    ),
    missing: kindsOf(loads.filter(({ data, error }) => error !== undefined || lacksRows(data))),
  };
}

function keyOf({ href, name, kind }: Entry): string {
  return `${kind} ${href} ${name}`;
}
