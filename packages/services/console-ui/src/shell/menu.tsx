import { useLayoutEffect, useState } from 'preact/hooks';
import { Badge } from '../parts/badge.tsx';
import { Icon, type IconName } from '../parts/icon.tsx';
import { Name } from '../parts/name.tsx';
import { Status } from '../problems/status.tsx';
import { SearchButton } from '../search/search-button.tsx';
import { useAddress } from '../state/navigation.ts';
import { useSession } from '../state/session.ts';
import { SessionSummary } from './session-summary.tsx';
import { applyTheme, storedTheme, THEMES } from './theme.ts';

/**
 * An entry of the menu: its label, its icon, and the first segments of the paths that belong to it. The entry links to
 * `path`.
 */
type Entry = readonly [label: string, icon: IconName, path: string, ...others: string[]];

const MENU: Readonly<Record<string, readonly Entry[]>> = {
  Cluster: [
    ['Overview', 'overview', '', 'brokers', 'configs'],
    ['Flow', 'flow', 'flow'],
    ['Timeline', 'clock', 'events'],
    ['Reassignments', 'move', 'reassignments'],
    ['Backups', 'archive', 'backups'],
  ],
  Data: [
    ['Topics', 'topics', 'topics'],
    ['Groups', 'groups', 'groups'],
    ['Queues', 'inbox', 'queues'],
    ['Transactions', 'commit', 'transactions'],
    ['Schemas', 'braces', 'schemas'],
  ],
  Pipelines: [
    ['Connectors', 'plug', 'connectors'],
    ['Streams', 'streams', 'streams'],
    ['Mirrors', 'copy', 'mirrors'],
  ],
  Security: [
    ['Users', 'user', 'users'],
    ['ACLs', 'shield', 'acls'],
    ['Quotas', 'gauge', 'quotas'],
    ['Sessions', 'key', 'sessions'],
    ['Audit', 'list', 'audit'],
  ],
};

const PAGES = Object.values(MENU)
  .flat()
  .map(([name, , path]) => ({ name, href: `#/${path}` }));

/** The console's navigation: a bar at the side, or on a phone a bar at the top with a menu that opens. */
export function Menu() {
  const address = useAddress();
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => setOpen(false), [address]);
  const [section = ''] = address.parts;
  return (
    <header class="side">
      <div class="side-head">
        <a class="brand" href="#/">
          <img src="icon.svg" alt="" width="26" height="26" />
          Moldau
        </a>
        <Status />
        <SearchButton pages={PAGES} />
        <button type="button" class="button menu-button" aria-expanded={open} onClick={() => setOpen(!open)}>
          <Icon name="menu" />
          Menu
        </button>
      </div>
      <ClusterLabel />
      <div class={open ? 'side-body open' : 'side-body'}>
        <nav aria-label="Main">
          {Object.entries(MENU).map(([title, entries]) => (
            <div key={title}>
              <div class="menu-title">{title}</div>
              <ul class="menu" aria-label={title}>
                {entries.map(([label, icon, ...paths]) => (
                  <li key={label}>
                    <a href={`#/${paths[0]}`} aria-current={paths.includes(section) ? 'page' : undefined}>
                      <Icon name={icon} />
                      {label}
                    </a>
                  </li>
                ))}
              </ul>
            </div>
          ))}
        </nav>
        <div class="side-foot">
          <ThemeSwitch />
          <SessionSummary />
        </div>
      </div>
    </header>
  );
}

/**
 * Shows the cluster's name, and whether the console is read-only or masks records. It is always in view, also on a
 * phone, so that nobody mistakes one cluster for another.
 */
function ClusterLabel() {
  const { title, is_read_only, is_masking } = useSession();
  if (title === '' && !is_read_only && !is_masking) return null;
  return (
    <div class="row cluster-label">
      {title !== '' && <Name>{title}</Name>}
      {is_read_only && <Badge tone="warn">Read-only</Badge>}
      {is_masking && <Badge tone="info">Masked</Badge>}
    </div>
  );
}

function ThemeSwitch() {
  return (
    <select
      class="input"
      aria-label="Theme"
      onChange={({ currentTarget }) => applyTheme(THEMES[currentTarget.selectedIndex] ?? 'system')}
    >
      {THEMES.map((theme) => (
        <option key={theme} value={theme} selected={theme === storedTheme()}>
          Theme: {theme}
        </option>
      ))}
    </select>
  );
}
