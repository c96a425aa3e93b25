/** Starts Node for the `moldau` command: plain JavaScript for any Node, in a checkout and in an installed package. */
import { spawn } from 'node:child_process';
import os from 'node:os';

/**
 * Interval at which a command under npm checks whether its parent is alive. One signal may reach both, so this is well
 * below the time within which a command takes two signals for one.
 */
const PARENT_POLL_MS = 100;

const NODE_MAJOR_MIN = 26;

const windows = process.platform === 'win32';

/** Returns the message for a Node that is too old, or undefined. It has the path, because a machine may have several. */
export function whyNodeIsRefused() {
  const version = process.versions.node;
  if (Number.parseInt(version, 10) >= NODE_MAJOR_MIN) return undefined;
  // npm puts node_modules/.bin first on PATH, where a Node hides that of the machine.
  const [, modules] = /^(.*?[\\/]node_modules)[\\/]\.pnpm[\\/]/.exec(process.execPath) ?? [];
  const remedy = `install Node ${NODE_MAJOR_MIN} or newer${modules === undefined ? '' : `, and delete ${modules}`}`;
  return `Node ${version} (${process.execPath}) is too old: ${remedy}`;
}

/**
 * Returns the environment of a process that may run a node. Node reads these variables at its start. Values of the user
 * are kept.
 */
export function servingEnvironment(env) {
  // V8's four background threads would take the event loop's core in a full garbage collection. 0 leaves one core free.
  const threads = os.availableParallelism() <= 4 && '--v8-pool-size=0';
  return {
    ...env,
    // With the default pool, four busy threads can delay a flush for seconds.
    UV_THREADPOOL_SIZE: env.UV_THREADPOOL_SIZE ?? '64',
    // For many buffers V8 grows the space for new objects up to 64 MiB. A broker then uses 80 MB more and is slower.
    NODE_OPTIONS: ['--max-semi-space-size=4', threads, env.NODE_OPTIONS].filter(Boolean).join(' '),
  };
}

/** Runs Node in this terminal and forwards signals. Resolves with the exit code when it has ended. */
export async function start(args, options) {
  // The child starts last. A signal right after its start would otherwise end only this process.
  const unhook = onSignals((signal) => {
    // On Windows every signal comes from the console, which also tells the child. `kill` would end it without its handlers.
    if (windows) return;
    // A terminal sends Ctrl-C and hang-up to the whole foreground group, so the child already has the signal. A second
    // one would end it at once.
    if (signal !== 'SIGTERM' && [process.stdin, process.stdout, process.stderr].some((stream) => stream.isTTY)) return;
    child.kill(signal);
  });
  const unwatch = onParentGone(() => child.kill('SIGTERM'));
  const child = spawn(process.execPath, args, { stdio: 'inherit', ...options });
  return await new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code, signal) => {
      unhook();
      unwatch();
      resolve(code ?? 128 + os.constants.signals[signal]);
    });
  });
}

/**
 * npm forwards a SIGTERM only to its shell, which dies without forwarding it. Without this check the command would keep
 * running.
 */
export function onParentGone(stop) {
  if (windows || process.env.npm_execpath === undefined) return () => undefined;
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    stop();
  }, PARENT_POLL_MS).unref();
  return () => clearInterval(watch);
}

/**
 * Returns the program and the arguments that start npm, npx or pnpm. On Windows these are batch files, which only
 * cmd.exe can run. It expands `%` even within quotes, so arguments must be plain words: pass a path in the environment.
 */
export function packageManagerCommand(tool, args, platform = process.platform) {
  const unsafe = args.find((argument) => !/^[\w@/.=-]+$/.test(argument));
  if (unsafe !== undefined) throw new Error(`the argument "${unsafe}" of ${tool} is not a plain word`);
  return platform === 'win32' ? [process.env.ComSpec ?? 'cmd.exe', ['/d', '/c', tool, ...args]] : [tool, args];
}

/** Handles the signals that end a process. Returns a function that removes the handlers. */
export function onSignals(handle) {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP', ...(windows ? ['SIGBREAK'] : [])];
  for (const signal of signals) process.on(signal, handle);
  return () => {
    for (const signal of signals) process.off(signal, handle);
  };
}
