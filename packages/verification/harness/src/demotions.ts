import { type Client, MoldauError } from '@moldau/client';

/** The demotions of brokers in a period. */
export interface Demotions {
  readonly count: number;
  /** The latest ones, with their evidence. */
  readonly examples: readonly string[];
  /** Why there may have been more; empty if the count is certain. */
  readonly doubt: string;
}

const EVENTS_MAX = 1_000;
const EXAMPLES_MAX = 3;

/** Counts the demotions since a Unix time in the cluster's timeline of events. */
export async function demotionsSince(client: Client, sinceMs: number): Promise<Demotions> {
  try {
    const page = await client.admin().describeEvents({ kinds: ['broker-demoted'], sinceMs, limit: EVENTS_MAX });
    const doubts = page.unanswered.map(({ role, nodeId }) => `${role} ${nodeId} did not answer`);
    if (page.completeSinceMs > sinceMs || page.next !== undefined) doubts.push('earlier events are missing');
    return {
      count: page.events.reduce((sum, { count }) => sum + count, 0),
      examples: page.events.slice(0, EXAMPLES_MAX).map(({ summary, cause }) => `${summary}: ${cause}`),
      doubt: doubts.join(', '),
    };
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    return { count: 0, examples: [], doubt: error.message };
  }
}

export function demotionsText({ count, examples, doubt }: Demotions): string {
  return [doubt === '' ? String(count || 'none') : `${count} or more (${doubt})`, ...examples].join('; ');
}
