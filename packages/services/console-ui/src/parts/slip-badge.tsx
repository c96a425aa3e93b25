import { sentence } from '../text/visible.ts';
import { Badge } from './badge.tsx';

/** Marks a stored name that matches nothing, and says how it is spelt. */
export function SlipBadge({ problem }: { readonly problem: string | undefined }) {
  if (problem === undefined) return null;
  return (
    <p class="slip small">
      <Badge tone="warn">Matches nothing</Badge> {sentence(problem)}
    </p>
  );
}
