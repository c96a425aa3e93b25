import { Command, type ErrorOptions } from 'commander';
import type { Context } from './context.ts';
import type { CommandDeclaration } from './declarations.ts';
import { misplacedVerbHint } from './input/misplaced-verb.ts';

/** A command that the user has called, with its code. */
export interface Invocation {
  readonly command: Command;
  readonly declaration: CommandDeclaration;
  /** Returns the exit code. */
  readonly work: (context: Context) => Promise<number>;
}

/** Runs the code of a command in a new context, and stores its exit code. */
export type Act = (invocation: Invocation) => Promise<void>;

/** What Commander has parsed: each argument, then the options, then the command. */
export type Parsed = Parameters<Parameters<Command['action']>[0]>;

/** A command of `moldau`. Its code gets a context only through {@link runs}, so it cannot lack a declaration. */
export class CliCommand extends Command {
  override readonly commands: readonly CliCommand[] = [];
  readonly #act: Act;
  #declaration: CommandDeclaration | undefined;
  #excessHint: string | undefined;

  constructor(name: string | undefined, act: Act) {
    super(name);
    this.#act = act;
  }

  /** What it does with the global options; undefined if it only groups others, or prints help. */
  get declaration(): CommandDeclaration | undefined {
    return this.#declaration;
  }

  /** Sets the code of the command, which returns the exit code. */
  runs(declaration: CommandDeclaration, work: (context: Context, ...parsed: Parsed) => Promise<number>): this {
    this.#declaration = declaration;
    return this.action((...parsed) =>
      this.#act({ command: this, declaration, work: (context) => work(context, ...parsed) }),
    );
  }

  /** Sets what to try after too many arguments. */
  excessHint(hint: string): this {
    this.#excessHint = hint;
    return this;
  }

  /** Commander reports each wrong usage with this method. */
  override error(message: string, options?: ErrorOptions): never {
    const ofExcess = options?.code === 'commander.excessArguments' ? this.#excessHint : undefined;
    const hint = options?.code === 'commander.unknownCommand' ? misplacedVerbHint(this) : ofExcess;
    return super.error(hint === undefined ? message : `${message}\n  try: ${hint}`, options);
  }

  /** Commander creates each subcommand with this method. */
  override createCommand(name?: string): CliCommand {
    return new CliCommand(name, this.#act);
  }
}
