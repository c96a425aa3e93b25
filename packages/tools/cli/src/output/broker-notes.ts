import type { Logger } from '@moldau/base';

/** Returns a logger that also tells of a broker that the client cannot reach. A command may wait for that without end. */
export function withBrokerNotes(logger: Logger, note: (text: string) => void): Logger {
  return {
    debug: (event, fields) => logger.debug(event, fields),
    info: (event, fields) => logger.info(event, fields),
    error: (event, fields) => logger.error(event, fields),
    child: (fields) => logger.child(fields),
    warn(event, fields) {
      logger.warn(event, fields);
      // The first contact reports the bootstrap addresses.
      if (event === 'client.broker_unreachable' && fields?.['brokerId'] !== undefined)
        note(`no connection: ${String(fields['reason'])}`);
    },
  };
}
