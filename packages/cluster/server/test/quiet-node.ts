import { pinoLogger } from '@moldau/host';
import type { AdminSubject } from '../src/admin/admin-server.ts';

/** The responses of a node that is in sync and may stop. */
export const QUIET_NODE: Pick<AdminSubject, 'inSync' | 'mayStop' | 'versions' | 'logger' | 'stopProcess'> = {
  logger: pinoLogger({ level: 'warn' }),
  stopProcess: (reason) => {
    throw reason;
  },
  versions: () => 'moldau 1\n',
  inSync: () => ({ name: 'in-sync', ok: true, detail: 'reached' }),
  mayStop: ({ validateOnly }) =>
    Promise.resolve({ allowed: true, reasons: [], warnings: [], reservedMs: validateOnly ? 0 : 60_000 }),
};
