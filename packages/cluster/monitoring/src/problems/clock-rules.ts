/** Finds the nodes whose wall clocks are wrong. There is no true time to ask, so most nodes are taken to be right. */
import { durationText } from '@moldau/base';
import { type ClusterImage, problemOf } from '@moldau/metadata';
import type { ClockReading, ClusterProblem } from '@moldau/proto';

/** Clocks that a time service sets differ by far less. */
const DIFFERENCE_MS_MAX = 5_000;

/** @param spanMs the time within which all clocks were read */
export function clockProblems(
  readings: readonly ClockReading[],
  { spanMs, image }: { readonly spanMs: number; readonly image: ClusterImage },
): ClusterProblem[] {
  // A node with both roles answers twice.
  const clocks = [...new Map(readings.map((each) => [each.nodeId, each])).values()];
  return clocks.flatMap(({ nodeId, wallMs }) => {
    const leadsMs = clocks.map((other) => wallMs - other.wallMs);
    const differences = leadsMs.filter((ms) => Math.abs(ms) > DIFFERENCE_MS_MAX + spanMs).sort((a, b) => a - b);
    const leadMs = differences[Math.floor(differences.length / 2)];
    if (leadMs === undefined || 2 * differences.length < clocks.length) return [];
    const kind = image.brokers.has(nodeId) ? 'broker' : 'controller';
    const difference = `${durationText(1_000 * Math.round(Math.abs(leadMs) / 1_000))} ${leadMs > 0 ? 'ahead of' : 'behind'}`;
    return problemOf('clock-wrong', {
      subject: { kind, name: String(nodeId) },
      nodeIds: [nodeId],
      summary: `the clock of ${kind} ${nodeId} is about ${difference} that of ${differences.length > 1 ? 'other nodes' : 'another node'}`,
      cause: 'it may refuse the timestamps of records, and start delayed jobs at wrong times',
    });
  });
}
