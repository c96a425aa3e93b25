import { formatCount } from '../text/format.ts';
import { Name } from './name.tsx';

const NAMES_SHOWN = 2;

/** The first names of a list, and the number of the others. */
export function NameList({
  names,
  href,
}: {
  readonly names: readonly string[];
  readonly href?: (name: string) => string;
}) {
  return (
    <span class="names">
      {names.slice(0, NAMES_SHOWN).map((name) => (
        <Name key={name} href={href?.(name)}>
          {name}
        </Name>
      ))}
      {names.length > NAMES_SHOWN && <span class="muted">+{formatCount(names.length - NAMES_SHOWN)}</span>}
    </span>
  );
}
