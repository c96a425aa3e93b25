import { isDeepStrictEqual } from 'node:util';
import type { Logger } from '@moldau/base';
import { stopForBug } from '@moldau/host/stop-for-bug';
import type { Certificate, ServerTls } from './listen-options.ts';

/** As the default of `ssl.reload.interval.ms` of a node. */
const READ_EVERY_MS = 2_000;

/** Passes each renewed certificate to `use`. If it cannot be read or used, the old one stays. Returns how to stop. */
export function followRenewals(
  { reread, cert, key }: ServerTls,
  use: (renewed: Certificate) => void,
  logger: Logger,
): () => void {
  if (reread === undefined) return () => undefined;
  let current: Certificate = { cert, key };
  let lastFailure = '';
  const check = async (): Promise<void> => {
    try {
      const found = await reread();
      if (!isDeepStrictEqual(found, current)) {
        use(found);
        current = found;
        logger.info('http.certificate_renewed');
      }
      lastFailure = '';
    } catch (err) {
      if (String(err) !== lastFailure) logger.warn('http.certificate_not_renewed', { err });
      lastFailure = String(err);
    }
    // This does not revive a timer that is cleared.
    timer.refresh();
  };
  const timer = setTimeout(() => void check().catch(stopForBug), READ_EVERY_MS).unref();
  return () => clearTimeout(timer);
}
