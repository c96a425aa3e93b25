/*
 * Runs the `sh` blocks of a page of the manual as they stand, and compares what each prints (stdout and stderr) with
 * the `text` block that directly follows it. page-output.ts says what may differ. A block without such a `text` block
 * must only end with the expected exit code.
 *
 *   await using page = new PageRun('docs/guide/restore.md');       // a temporary folder, in `page.folder`
 *   await page.start('dev up');                                    // in the background, until it printed what the page shows
 *   page.replace('./bucket', bucket);                              // from now on, in commands and in expected output
 *   const listed = await page.run('backup list');                  // returns what was printed
 *   page.replace('98285d624632', /^[\da-f]{12}/m.exec(listed)?.[0] ?? '');
 *   await page.shell('npx moldau dev kill 1');                     // the test's own step, which is not on the page
 *   await page.retry('topic describe', { columns: ['LEADER'] });   // a read-only block, again until it matches
 *   await page.run('cluster health', { code: 3 });
 *   page.save('ts', 'createClient', 'app.ts');                     // writes a block of another language to a file
 *   page.leaveOut('kubectl', 'needs Kubernetes');
 *   page.assertAllRun();
 *
 * A test names a block by a text that it contains, and gets the first such block that has not been used yet.
 *
 * Blocks run in bash, and stop at the first command that fails. Variables and the working directory carry over to later
 * blocks, as in one terminal. There is no terminal, so a command that would ask needs `--yes`. `npx moldau` and `moldau`
 * are the command of this checkout, and programs in the folder can import its packages. `dev up` gets `--port 0`.
 * Several pages can share a folder, and so a local cluster: `new PageRun(other, { folder: page.folder })`.
 */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { COMMAND_FILE } from '../support/programs.ts';
import { until } from '../support/until.ts';
import { Running } from '../support/user-program.ts';
import { outputDifference, type Varying } from './page-output.ts';

const ROOT = path.join(import.meta.dirname, '../..');
/** A fenced block, which may be indented within a list. */
const FENCE = /^( *)```(\w*)\n(.*?)^\1```$/gms;
/** A `dev up` that chooses no ports. */
const DEV_UP = /\bmoldau dev up\b(?!.*--port)/g;

export interface PageOptions {
  /** An existing folder to run in, which is not removed at the end. Default: a new temporary folder. */
  readonly folder?: string;
  /** Variables for all commands, such as `MOLDAU_BOOTSTRAP_SERVER`. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface BlockOptions extends Varying {
  /** The expected exit code. Default: 0. */
  readonly code?: number;
  /** Changes the commands of this block, after the replacements; for example, it adds `--yes`. */
  readonly edit?: (commands: string) => string;
}

interface Block {
  readonly language: string;
  readonly line: number;
  readonly code: string;
  /** The `text` block that directly follows. */
  readonly output: string | undefined;
}

/** One reader's way through one page. */
export class PageRun implements AsyncDisposable {
  /** The working directory of the first block. */
  readonly folder: string;
  readonly #page: string;
  readonly #blocks: readonly Block[];
  readonly #unused: Set<Block>;
  /** Has the commands `npx` and `moldau`, the profiles, and the state of the shell between blocks. */
  readonly #home = realpathSync(mkdtempSync(path.join(tmpdir(), 'moldau-page-')));
  readonly #env: Readonly<Record<string, string>>;
  readonly #replacements = new Map<string | RegExp, string>();
  readonly #started: Running[] = [];

  /** `page` is relative to the root of the checkout. */
  constructor(page: string, { folder, env }: PageOptions = {}) {
    this.#page = page;
    this.#blocks = blocksOf(readFileSync(path.resolve(ROOT, page), 'utf8'));
    this.#unused = new Set(this.#blocks.filter(({ language }) => language === 'sh'));
    this.folder = folder ?? createProject(path.join(this.#home, 'project'));
    this.#env = {
      MOLDAU_CONFIG_DIR: path.join(this.#home, 'config'),
      NODE_COMPILE_CACHE: path.join(ROOT, 'node_modules/.cache/node-compile'),
      NO_COLOR: '1',
      ...env,
    };
    const write = (name: string, script: string): void =>
      writeFileSync(path.join(this.#home, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    write('moldau', `exec '${process.execPath}' '${COMMAND_FILE}' "$@"`);
    write('npx', 'exec "$@"');
    write('state', '');
  }

  /** Replaces `from` in all later commands, expected outputs and saved files. A pattern needs the flag `g`. */
  replace(from: string | RegExp, to: string): void {
    this.#replacements.set(from, to);
  }

  /** Runs a block once and returns what it printed. @throws if the exit code or the output is not the expected one */
  async run(text: string, options: BlockOptions = {}): Promise<string> {
    const { printed, failure } = await this.#attempt(this.#take(text), options);
    if (failure !== undefined) throw new Error(failure);
    return printed;
  }

  /** Runs a block that changes nothing, again and again, until its exit code and output are the expected ones. */
  async retry(text: string, options: BlockOptions = {}): Promise<string> {
    const block = this.#take(text);
    let printed = '';
    await untilNoFailure(async () => {
      const attempt = await this.#attempt(block, options);
      ({ printed } = attempt);
      return attempt.failure;
    });
    return printed;
  }

  /**
   * Starts a block that keeps running, as in a second terminal, and waits until its output begins with what the page
   * shows. If the page shows none, wait with `says` of the result. The block is stopped at the end at the latest.
   */
  async start(text: string, options: Omit<BlockOptions, 'code'> = {}): Promise<Running> {
    const block = this.#take(text);
    const running = this.background(this.#commandsOf(block, options));
    let hasEnded = false;
    const ended = running.ended.then(() => {
      hasEnded = true;
    });
    await untilNoFailure(async () => {
      const failure = this.#outputFailure({ ...block, output: `${block.output ?? ''}...` }, running.output, options);
      if (failure === undefined || !hasEnded) return failure;
      await ended;
      throw new Error(failure);
    });
    return running;
  }

  /** Runs commands of the test's own in the page's shell, and returns what they printed. @throws at another exit code */
  async shell(commands: string, { code = 0 }: Pick<BlockOptions, 'code'> = {}): Promise<string> {
    const running = this.#foreground(commands);
    const ended = await running.ended;
    if (ended !== code) throw new Error(`${commands} ended with exit code ${ended}:\n${running.output}`);
    return running.output;
  }

  /** Starts commands of the test's own, such as a cluster that the page takes for granted. */
  background(commands: string): Running {
    const script = [
      'exec 2>&1',
      `source '${this.#home}/state'`,
      'set -a -e -o pipefail',
      commands.replace(DEV_UP, '$& --port 0'),
    ];
    const options = { cwd: this.folder, node: path.dirname(process.execPath), env: this.#env };
    // The folder of Node has the real npx, so the test's own must come before it.
    const running = new Running('bash', ['-c', `PATH='${this.#home}':$PATH\n${script.join('\n')}`], options);
    this.#started.push(running);
    return running;
  }

  /** Writes the first block in `language` that contains `text` to a file in the folder, with the replacements. */
  save(language: string, text: string, file: string): void {
    const block = this.#blocks.find((each) => each.language === language && each.code.includes(text));
    if (block === undefined) throw new Error(`${this.#page} has no ${language} block with "${text}"`);
    writeFileSync(path.join(this.folder, file), this.#replaced(block.code));
  }

  /** Counts a block as dealt with. The reason is for the reader of the test. */
  leaveOut(text: string, reason: string): void {
    if (reason === '') throw new Error(`the block with "${text}" is left out without a reason`);
    this.#take(text);
  }

  /** @throws if an `sh` block was neither run nor left out */
  assertAllRun(): void {
    const unused = [...this.#unused].map(({ line, code }) => `${this.#page}:${line} was not run:\n${code}`);
    if (unused.length > 0) throw new Error(unused.join(''));
  }

  /** Stops what still runs, the latest first, and removes the temporary folder. */
  async close(): Promise<void> {
    for (const running of this.#started.toReversed()) await running.stop();
    rmSync(this.#home, { recursive: true, force: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  #take(text: string): Block {
    const block = [...this.#unused].find(({ code }) => code.includes(text));
    if (block === undefined) throw new Error(`${this.#page} has no unused sh block with "${text}"`);
    this.#unused.delete(block);
    return block;
  }

  async #attempt(block: Block, options: BlockOptions): Promise<{ printed: string; failure: string | undefined }> {
    const running = this.#foreground(this.#commandsOf(block, options));
    const code = await running.ended;
    const printed = running.output;
    const failure =
      code === (options.code ?? 0)
        ? this.#outputFailure(block, printed, options)
        : this.#failure(block, `the exit code is ${code}, not ${options.code ?? 0}`, printed);
    return { printed, failure };
  }

  /** Starts commands whose variables and working directory later commands inherit. */
  #foreground(commands: string): Running {
    return this.background(`trap '{ export -p; printf "cd %q\\n" "$PWD"; } > "${this.#home}/state"' EXIT\n${commands}`);
  }

  #outputFailure(block: Block, printed: string, varying: Varying): string | undefined {
    if (block.output === undefined) return undefined;
    const difference = outputDifference({ page: this.#replaced(block.output), printed }, varying);
    return difference && this.#failure(block, difference, printed);
  }

  #failure({ line, code }: Block, what: string, printed: string): string {
    return `${this.#page}:${line}: ${what}\n--- commands\n${this.#replaced(code)}--- printed\n${printed}`;
  }

  #commandsOf({ code }: Block, { edit = (commands) => commands }: BlockOptions): string {
    return edit(this.#replaced(code));
  }

  #replaced(text: string): string {
    return [...this.#replacements].reduce((result, [from, to]) => result.replaceAll(from, () => to), text);
  }
}

function blocksOf(page: string): Block[] {
  const fences = [...page.matchAll(FENCE)].map(
    ({ 0: whole, 1: indent = '', 2: language = '', 3: code = '', index }) => ({
      language,
      code: code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
      start: index,
      end: index + whole.length,
    }),
  );
  return fences.map(({ language, code, start, end }, at) => {
    const next = fences[at + 1];
    const isOutput = next?.language === 'text' && page.slice(end, next.start).trim() === '';
    return { language, code, line: page.slice(0, start).split('\n').length, output: isOutput ? next.code : undefined };
  });
}

/** Creates a project in which programs find the packages of this checkout. */
function createProject(folder: string): string {
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'package.json'), '{ "type": "module" }\n');
  symlinkSync(path.join(ROOT, 'test-e2e/node_modules'), path.join(folder, 'node_modules'));
  return folder;
}

/** Polls until `check` returns no failure. After the deadline, the error has the latest failure. */
async function untilNoFailure(check: () => Promise<string | undefined>): Promise<void> {
  let failure: string | undefined;
  try {
    await until('a block prints what its page shows', async () => {
      failure = undefined;
      failure = await check();
      return failure === undefined;
    });
  } catch (cause) {
    throw failure === undefined ? cause : new Error(failure, { cause });
  }
}
