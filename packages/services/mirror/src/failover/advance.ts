import { present } from '@moldau/base';
import type { Call } from '../cluster/call.ts';
import type { RecoveryPoint } from '../compare/recovery-points.ts';
import type { Runner } from '../link/move.ts';
import { Handover } from './handover.ts';
import { openCopies } from './opening.ts';

/**
 * Moves a stored failover on from any point, until it has ended or is aborted. The caller has made its last transition.
 *
 * @param begun the handover, if this process has begun it
 * @throws MoldauError
 */
export function advance(runner: Runner, call: Call, begun?: Handover): Promise<RecoveryPoint[]> {
  const { control } = runner;
  return control.run(call, async (leased) => {
    const { phase, move } = control.state;
    const isPlanned = phase === 'handing-over';
    if (isPlanned) await (begun ?? (await Handover.open(runner, present(move, 'a move'), leased))).decide(leased);
    return await openCopies(runner, isPlanned, leased);
  });
}
