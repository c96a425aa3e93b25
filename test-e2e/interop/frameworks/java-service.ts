import { killOnExit } from '@moldau/harness';
import { onTestFailed, onTestFinished } from 'vitest';
import { until } from '../../support/until.ts';
import { ClientProcess, type Command } from '../client-process.ts';

const LOG_CHARACTERS_SHOWN = 8_000;

/** A JVM that runs until it is killed or its test ends. A failed test shows its last warnings. */
export class JavaService extends ClientProcess {
  /** @param command the result of `javaIn`, whose last argument is the class */
  constructor(command: Command, argv: readonly string[]) {
    const options = ['-Xmx512m', '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn'];
    super({ ...command, first: command.first.toSpliced(-1, 0, ...options) }, argv);
    this.child.stdout?.resume();
    killOnExit(this.child);
    onTestFailed(() => void process.stderr.write(this.complaints.slice(-LOG_CHARACTERS_SHOWN)));
    onTestFinished(() => this.kill());
  }

  /** Kills the process at a moment at which `holds` is true. The process stands still while that is asked. */
  async killWhen(what: string, holds: () => Promise<boolean>): Promise<void> {
    await this.until(what, async () => {
      this.child.kill('SIGSTOP');
      if (await holds()) return true;
      this.child.kill('SIGCONT');
      return false;
    });
    await this.kill();
  }

  /** Polls until `holds` returns true. @throws if the process fails first */
  until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const holdsAlive = (): boolean | Promise<boolean> => {
      this.mustLive();
      return holds();
    };
    return until(what, holdsAlive, { pollMs: 200, deadlineMs: 120_000 });
  }
}
