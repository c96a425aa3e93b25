import { Option } from 'commander';

export interface InternalOptions {
  readonly allowInternal?: boolean;
}

/** The flag of the commands that reset, empty or delete a group or a topic. */
export function allowInternal(): Option {
  return new Option('--allow-internal', 'also if it holds the state of a queue, a stream application or a service');
}
