import { setTimeout as sleep } from 'node:timers/promises';
import { styleText } from 'node:util';
import { assert, isLoopback, type Logger, printable, printableLines } from '@moldau/base';
import type { Admin, Client } from '@moldau/client';
import { EXIT, type Explanation, explain, UNREACHABLE_HINT, unreachableHint, usageError } from './cli-error.ts';
import type { Target, TargetOptions } from './connection/target.ts';
import { durationMs } from './input/duration.ts';
import { prompt } from './input/prompt.ts';
import { type CliIo, write } from './io.ts';
import { withBrokerNotes } from './output/broker-notes.ts';
import { envelope, type JsonError, toJson } from './output/json.ts';
import { Listing, type ListingSpec, type OutputFormat } from './output/listing.ts';
import { Progress, type ProgressState } from './output/progress.ts';

/** Global options of every command. */
export interface GlobalOptions extends TargetOptions {
  readonly output: OutputFormat;
  readonly headers: boolean;
  readonly timeout: string;
  /** Whether `timeout` comes from the flag, and is not the default. */
  readonly isTimeoutGiven?: boolean;
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly quiet?: boolean;
  readonly verbose: number;
  readonly color: boolean;
}

/** Result of a command. */
export interface CommandResult<T> extends ListingSpec<T> {
  readonly items: readonly T[];
  readonly errors?: readonly JsonError[];
}

/** Result that is printed in parts. */
export interface OpenListing<T> {
  add(items: readonly T[]): Promise<void>;
  /** Returns the exit code: whether some items failed. */
  end(errors?: readonly JsonError[]): Promise<number>;
}

/** Wait for the first response before a note is printed, so that the command does not seem to hang. */
const SILENCE_MS_MAX = 1_000;
/** Long enough to meet a refused connection or an unknown name. */
const PROBE_MS = 250;

/** One run of one command: its options, its client and its output. */
export class Context {
  readonly io: CliIo;
  readonly options: GlobalOptions;
  #target: Promise<Target> | undefined;
  #connecting: Promise<Client> | undefined;
  #contact: Promise<void> | undefined;
  #client: Client | undefined;
  /** The listing on stdout that is not complete yet. */
  #listing: { end(errors: readonly JsonError[]): Promise<void> } | undefined;
  /** With `-o json` stdout holds one document, so after it nothing else may be printed there. */
  #isAnswered = false;
  #progress: Progress | undefined;
  #saidWaiting = false;
  #unreachableHint = UNREACHABLE_HINT;

  constructor(io: CliIo, options: GlobalOptions) {
    this.io = io;
    this.options = options;
  }

  /** Time limit of a call, and the signal that aborts it. */
  get call(): { readonly timeoutMs: number; readonly signal: AbortSignal } {
    return { timeoutMs: durationMs(this.options.timeout), signal: this.io.interrupted() };
  }

  /**
   * Returns the client after a broker has answered it once, so that a later failure is one of the command and not of
   * the connection.
   *
   * @throws MoldauError, CliError
   */
  async client(): Promise<Client> {
    this.#connecting ??= this.#connect();
    const client = await this.#connecting;
    this.#contact ??= this.#firstContact(client).catch((error: unknown) => {
      // The next call may reach the cluster: `health --watch` waits for that.
      this.#contact = undefined;
      throw error;
    });
    await this.#contact;
    return client;
  }

  /** Returns the cluster of this run. Its secrets are read once. @throws CliError */
  target(): Promise<Target> {
    this.#target ??= import('./connection/target.ts').then(({ findTarget }) => findTarget(this.options, this.io, this));
    return this.#target;
  }

  /** Lowest level in the log of a command that serves until it is stopped. */
  get serverLogLevel(): 'debug' | 'info' | 'warn' {
    return this.options.verbose > 0 ? 'debug' : this.options.quiet === true ? 'warn' : 'info';
  }

  /** Returns a logger for a client. It is silent without `-v`. */
  async logger(): Promise<Logger> {
    const { pinoLogger } = await import('@moldau/host');
    return pinoLogger({ level: this.options.verbose > 1 ? 'debug' : this.options.verbose === 1 ? 'info' : 'silent' });
  }

  async admin(): Promise<Admin> {
    return (await this.client()).admin();
  }

  async close(): Promise<void> {
    await this.#client?.close({ drain: false });
  }

  /** Prints the result. Returns the exit code: whether some items failed. */
  async show<T>({ items, errors = [], ...listed }: CommandResult<T>): Promise<number> {
    const listing = this.listing(listed);
    await listing.add(items);
    return await listing.end(errors);
  }

  /** For a command without a result: with `-o json` stdout must still hold a document. */
  async showNothing(kind: string): Promise<void> {
    if (this.options.output === 'json') await this.show({ kind, items: [], columns: [] });
  }

  /**
   * Starts a result that is printed as its items arrive. If the command fails before its end, the error becomes part of
   * it.
   */
  listing<T>(listed: ListingSpec<T>): OpenListing<T> {
    const listing = new Listing(this.io.stdout, listed, this.options);
    this.#listing = listing;
    return {
      add: (items) => listing.add(items),
      end: async (errors = []) => {
        this.#listing = undefined;
        this.#isAnswered = true;
        this.#progress?.erase();
        await listing.end(errors);
        if (this.options.output !== 'json') for (const error of errors) this.tellError(error);
        return errors.length > 0 ? EXIT.someFailed : EXIT.done;
      },
    };
  }

  /** Reports the failure that ends the run: on stderr, and with `-o json` also in the document on stdout. */
  async fail({ code, message, hint: general, exitCode }: Explanation): Promise<void> {
    const hint = general === UNREACHABLE_HINT ? this.#unreachableHint : general;
    const errors = [{ code, message, hint }];
    this.#progress?.erase();
    if (this.#listing !== undefined) await this.#listing.end(errors);
    else if (this.options.output === 'json' && !this.#isAnswered)
      await write(this.io.stdout, envelope('Error', [], errors));
    this.#listing = undefined;
    // After Ctrl-C the user knows why the command ended.
    if (exitCode !== EXIT.interrupted) this.tellError({ code, message, hint });
  }

  /**
   * Returns a function that shows the progress of a long command on stderr. With `-q` it shows nothing. On a terminal
   * it needs `isDrawn`: false means that the records themselves go to the terminal or come from it.
   */
  progress(noun: string, { isDrawn }: { readonly isDrawn: boolean }): (done: ProgressState) => void {
    const { stderr } = this.io;
    if (this.options.quiet === true || (stderr.isTTY === true && !isDrawn)) return () => undefined;
    const progress = new Progress(stderr, noun, this.io.nowMs);
    this.#progress = progress;
    return (done) => progress.update(done);
  }

  /** Prints a note for the user on stderr, except with `-q`. */
  note(text: string): void {
    if (this.options.quiet === true) return;
    this.#progress?.erase();
    this.io.stderr.write(`${printable(text)}\n`);
  }

  /** Prints a warning on stderr, also with `-q`: something that the user gave does not have its effect. */
  warn(text: string): void {
    this.#progress?.erase();
    this.io.stderr.write(`warning: ${printable(text)}\n`);
  }

  /**
   * Prints a failure in up to three lines: what failed, the code, and what to try. With `-o json` or `jsonl` as one
   * line of JSON.
   */
  tellError({ code, message, hint, name }: JsonError): void {
    this.#progress?.erase();
    if (this.options.output !== 'table') {
      this.io.stderr.write(`${toJson({ code, message, hint, name })}\n`);
      return;
    }
    const label = this.#hasColor() ? styleText('red', 'error', { validateStream: false }) : 'error';
    const subject = name === undefined || message.includes(name) ? '' : `${name}: `;
    // Further lines of a message are indented, so that a server's text cannot pass for a hint.
    this.io.stderr.write(`${label}: ${printableLines(subject + message).replaceAll('\n', '\n    ')}\n`);
    if (code !== 'USAGE' && code !== 'FAILED') this.io.stderr.write(`  why: ${code}\n`);
    if (hint !== undefined && hint !== '') this.io.stderr.write(`  try: ${printable(hint)}\n`);
  }

  /** Colors the text green or red, if stdout shows colors. */
  paint(good: boolean, text: string): string {
    const hasColor = this.#hasColor() && this.io.stdout.isTTY === true;
    return hasColor ? styleText(good ? 'green' : 'red', text, { validateStream: false }) : text;
  }

  /**
   * Asks before a destructive change; the default response is no. `what` also says whether the change can be undone, and
   * how long its data is kept. With `typed` the user must type that text instead of y.
   *
   * @throws CliError if the user does not confirm, or if there is neither a terminal nor `-y`
   */
  async confirm(what: string, typed?: { readonly text: string; readonly what: string }): Promise<void> {
    assert(this.options.dryRun !== true, 'a dry run ends before the confirmation');
    if (this.options.yes === true) return;
    if (this.io.stdin.isTTY !== true) {
      const [change, ...more] = what.split('. ');
      const problem = `${change}: this needs a confirmation, and there is no terminal to ask on`;
      throw usageError([problem, ...more].join('. '), 'add -y');
    }
    const question = typed === undefined ? 'Continue? [y/N]' : `Type ${typed.what} (${typed.text}) to go on:`;
    const profile = (await this.#target)?.profile;
    const where = profile === undefined ? '' : `profile ${profile}: `;
    const response = (await prompt(this.io, `${where}${what}. ${question} `)).trim();
    const isYes = typed === undefined ? /^y(es)?$/i.test(response) : response === typed.text;
    if (!isYes) throw usageError('nothing was changed');
  }

  /** Like {@link confirm}, but with `--dry-run` it says so and returns false. */
  async mayChange(what: string): Promise<boolean> {
    if (this.options.dryRun === true) {
      this.note('nothing was changed: --dry-run');
      return false;
    }
    await this.confirm(what);
    return true;
  }

  async #connect(): Promise<Client> {
    const { bootstrap, security, profile } = await this.target();
    const hosts = bootstrap.map((address) => address.replaceAll(/^\w+:\/\/|[[\]]|:\d+$/g, ''));
    this.#unreachableHint = unreachableHint({
      profile,
      isPlain: !security.tls && !security.sasl,
      isHere: hosts.every(isLoopback),
    });
    const logger = withBrokerNotes(await this.logger(), (text) => this.note(text));
    this.#client = await this.io.createClient({ bootstrap, ...security, clientId: 'moldau-cli', logger });
    return this.#client;
  }

  /** Sends a request that any broker can answer. It also waits after a refusal, because the cluster may be starting. */
  async #firstContact(client: Client): Promise<void> {
    const contact = client.admin().describeCluster(this.call);
    const ended = Promise.allSettled([contact]).then(() => undefined);
    const silence = this.io.sleep?.(SILENCE_MS_MAX) ?? sleep(SILENCE_MS_MAX, undefined, { ref: false });
    const isSlow = await Promise.race([ended, silence.then(() => true)]);
    if (isSlow && !this.#saidWaiting) {
      this.#saidWaiting = true;
      const addresses = (await this.target()).bootstrap.join(', ');
      this.note(`no response yet from ${addresses}; waiting for up to ${this.options.timeout}`);
      // A call tells why it gets no response only when it ends.
      const probe = client.admin().describeCluster({ ...this.call, timeoutMs: PROBE_MS });
      const cause = await Promise.race([ended, probe.then(() => undefined, explain)]);
      if (cause?.code === 'UNREACHABLE') {
        this.note(`  so far: ${cause.message}`);
        this.note(`  unless it is starting: ${this.#unreachableHint}`);
      }
    }
    await contact;
  }

  #hasColor(): boolean {
    const { env, stderr } = this.io;
    return this.options.color && env['NO_COLOR'] === undefined && env['TERM'] !== 'dumb' && stderr.isTTY === true;
  }
}

/** Outcomes of the items of one request. */
export interface PartialOutcome {
  readonly done: readonly string[];
  readonly errors: readonly JsonError[];
}

/** Returns the outcome of each item of a failed call; undefined if the whole call failed. */
export function itemErrors(error: unknown): PartialOutcome | undefined {
  if (!(error instanceof Error) || error.name !== 'PartialFailureError' || !('outcomes' in error)) return undefined;
  const outcomes = error.outcomes as readonly { name: string; error: Error | undefined }[];
  const errors = outcomes.flatMap(({ name, error: each }) => {
    const explained = each === undefined ? undefined : explain(each);
    return explained === undefined
      ? []
      : [{ name, code: explained.code, message: explained.message, hint: explained.hint }];
  });
  return { done: outcomes.filter((each) => each.error === undefined).map(({ name }) => name), errors };
}
