import { RegistryError } from '@moldau/registry-client';
import { CliError, EXIT, explain } from '../../../cli-error.ts';
import { toCliError } from '../../schema/connection.ts';

/** One change, and its row in the result. */
export interface Step {
  readonly change: string;
  readonly subject: string;
  run(): Promise<unknown>;
}

/** The registry or Connect, with its part of a declaration. */
export interface Service {
  /** As in its flags. */
  readonly name: 'registry' | 'connect';
  /** Whether the declaration may make a login valid that the service rejects now. */
  readonly awaitsLogin: boolean;
  probe(timeoutMs: number): Promise<unknown>;
  /** Checks its part, and changes nothing. */
  plan(): Promise<readonly Step[]>;
}

/** With these the file is wrong, and another attempt cannot help. */
const WRONG_FILE =
  /^(INVALID_(CONFIG|REQUEST|TOPIC_EXCEPTION|PARTITIONS|SCHEMA|SUBJECT)|INCOMPATIBLE_SCHEMA|NOT_FOUND)$/;

/** Names the entry of the file in a failure of the work. @throws CliError */
export async function about<T>(entry: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const found = explain(error instanceof RegistryError ? toCliError(error) : error);
    if (found === undefined) throw error;
    const { code, message, hint, exitCode } = found;
    throw new CliError(code, `${entry}: ${message}`, { hint, exitCode: WRONG_FILE.test(code) ? EXIT.usage : exitCode });
  }
}
