import { useEffect } from 'preact/hooks';
import { placeText, type RecordPlace, type SearchQuery, searchLink } from '../api/search-query.ts';
import { useAction } from '../api/use-action.ts';
import { Button } from '../parts/button.tsx';
import { ErrorNote } from '../parts/states.tsx';
import { plainKey, useKeys } from '../state/keys.ts';
import { navigate } from '../state/navigation.ts';
import { formatCount } from '../text/format.ts';
import { recordBeside } from './one-record.ts';
import type { SearchState } from './search-state.ts';

const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowLeft: -1, k: -1, ArrowRight: 1, j: 1 };

interface RecordStepsProps {
  readonly topic: string;
  readonly query: SearchQuery;
  readonly state: SearchState;
  readonly place: RecordPlace;
  readonly onContinue: () => void;
}

/**
 * Buttons for the previous and the next record in the search results. If the open record is not among the results, they
 * step through its partition.
 */
export function RecordSteps({ topic, query, state: { rows, phase }, place, onContinue }: RecordStepsProps) {
  const action = useAction();
  const at = rows.findIndex((row) => placeText(row) === placeText(place));
  const needsMore = at >= 0 && at === rows.length - 1 && phase === 'records';
  useEffect(() => {
    if (needsMore) onContinue();
  }, [needsMore]);
  const isAtEnd = (step: 1 | -1): boolean => at >= 0 && rows[at + step] === undefined;
  const go = (step: 1 | -1): void =>
    action.run(async () => {
      const from = location.hash;
      const isAscending = step > 0 === (query.order === 'oldest');
      const next = at >= 0 ? rows[at + step] : await recordBeside(topic, place, isAscending ? 1 : -1, query.isolation);
      // Navigate only if the address is unchanged, because the user may have closed the dialog meanwhile.
      if (next !== undefined && location.hash === from) navigate(searchLink(topic, query, next), { replace: true });
    });
  useKeys((event) => {
    const step = STEPS[plainKey(event) ?? ''];
    // While the data of a record has the focus, the arrow keys scroll it.
    const scrolls =
      event.key.startsWith('Arrow') && (event.shiftKey || document.activeElement?.matches('.record-data'));
    return step === undefined || scrolls ? undefined : () => go(step);
  });
  return (
    <>
      <div class="row record-steps" title="Keys: ← and →, or K and J">
        <span class="muted small" role="status">
          {at < 0
            ? 'Not in the list'
            : `${formatCount(at + 1)} of ${formatCount(rows.length)}${phase === 'done' ? '' : '+'}`}
        </span>
        <Button label="Previous record" disabled={isAtEnd(-1)} onClick={() => go(-1)}>
          ← Previous
        </Button>
        <Button label="Next record" disabled={isAtEnd(1)} onClick={() => go(1)}>
          Next →
        </Button>
      </div>
      <ErrorNote error={action.error} />
    </>
  );
}
