/**
 * Distributes the idle handlers of a worker among brokers: returns the number of records that each may push, for the
 * preferred broker first. With fewer handlers than brokers, only the first ones may push, so that no record waits for a
 * handler here while another worker is idle. When nothing has arrived for a while (`isQuiet`), each broker may push one.
 */
export function idleShares(idle: number, brokers: number, isQuiet: boolean): readonly number[] {
  // This runs twice for each job, and a loop is several times faster than Array.from.
  const shares: number[] = [];
  for (let index = 0; index < brokers; index++) {
    const share = Math.floor(idle / brokers) + (index < idle % brokers ? 1 : 0);
    shares.push(isQuiet && idle > 0 ? Math.max(share, 1) : share);
  }
  return shares;
}
