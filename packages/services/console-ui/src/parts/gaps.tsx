import type { Gap } from '@moldau/gateway';
import { pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import { Note } from './states.tsx';

const GAPS_SHOWN_MAX = 20;

/**
 * A notice that says which parts of a response are missing, and why. Parts that are missing only temporarily are left
 * to the component `Loaded`.
 */
export function Gaps({ gaps: all }: { readonly gaps: readonly Readonly<Gap>[] }) {
  const gaps = all.filter(({ lacks }) => lacks === undefined);
  const [first] = gaps;
  if (first === undefined) return null;
  return (
    <Note tone="plain">
      <details>
        <summary>
          Not shown: {visible(first.part)}
          {gaps.length > 1 && `, and ${pluralize(gaps.length - 1, 'other part')}`}
        </summary>
        {gaps.slice(0, GAPS_SHOWN_MAX).map(({ part, message }) => (
          <p key={part + message}>
            <strong>{visible(part)}:</strong> {visible(message)}
          </p>
        ))}
      </details>
    </Note>
  );
}
