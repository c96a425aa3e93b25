import { Option } from 'commander';
import { bytesPerSecond } from './byte-rate.ts';

/** Help of `--wait` for the commands that move replicas. */
export const WAIT_HELP = 'wait until all replicas have moved; Ctrl-C ends the wait, not the moves';

/** Returns `--rate` for the commands that move replicas. */
export function rateOption(): Option {
  const help = 'bytes per second that each broker sends and fetches for the moves, such as 50MiB';
  return new Option('--rate <bytes>', help).argParser(bytesPerSecond);
}
