import type { Release } from './release.ts';

/**
 * Returns which of the first three controllers were out of the quorum after each clean stop since a time. A controller is out from its
 * SIGTERM until its next process follows or leads. The logs tell that exactly, while a poll could miss an overlap.
 */
export function absentControllers(release: Pick<Release, 'logs'>, since: Date): number[][] {
  const changes = release.logs('moldau-controller-[012]').flatMap((log) => {
    const lines = log.match(/\{"level".*"event":"(quorum role|stopping)"\}$/gm) ?? [];
    const events: { time: string; node: number; event: string; role?: string }[] = lines.map((one) => JSON.parse(one));
    const joined = events.find(({ role }) => role === 'follower' || role === 'leader');
    return events.filter((one) => (one === joined || one.event === 'stopping') && new Date(one.time) >= since);
  });
  const absent = new Set<number>();
  const afterStops: number[][] = [];
  for (const { node, event } of changes.sort((a, b) => a.time.localeCompare(b.time))) {
    if (event === 'stopping') afterStops.push([...absent.add(node)]);
    else absent.delete(node);
  }
  return afterStops;
}
