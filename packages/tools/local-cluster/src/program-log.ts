import type { Logger } from '@moldau/base';
import { pinoLogger } from '@moldau/host';
import { NodeLog } from './node-log.ts';
import type { Notices } from './notices.ts';

/** The frames of a stack within a quoted field. They are only in the file. */
const FRAMES = /\\n {4}at [^\\"]*/g;

/** Opens the log of a program that runs beside the nodes. The file gets all events, and the user warnings and errors. */
export function programLog(file: string, notices: Notices): Disposable & { readonly logger: Logger } {
  const log = new NodeLog(file, (loss) => notices.tell(`${file}: ${loss}`));
  const write = (line: string): void => {
    log.write(Buffer.from(line));
    if (/^\S+ (warn|error) /.test(line)) notices.tell(line.trimEnd().replace(FRAMES, ''));
  };
  return { logger: pinoLogger({ level: 'debug', human: true, write }), [Symbol.dispose]: () => log.close() };
}
