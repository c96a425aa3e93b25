/** Common code of the JavaScript clients: the command is in the arguments, and input and output are JSON lines. */
import { createInterface } from 'node:readline';

/** Runs the command of the arguments. */
export async function obey(commands) {
  const [, , command, options = '{}'] = process.argv;
  await commands[command](JSON.parse(options));
  // Output may still be in the pipe, and some clients leave a timer running.
  process.stdout.write('', () => process.exit(0));
}

export function say(document) {
  process.stdout.write(`${JSON.stringify(document)}\n`);
}

/** Yields the records on stdin as they arrive. */
export async function* wanted() {
  let index = 0;
  for await (const line of createInterface({ input: process.stdin })) {
    const { key, value, headers = [], timestamp } = JSON.parse(line);
    const decodedHeaders = headers.map(([name, data]) => [name, decoded(data)]);
    yield { index: index++, key: decoded(key), value: decoded(value), headers: decodedHeaders, timestamp };
  }
}

/** Yields the records that are available at the same time together, so that clients can send them in a batch. */
export async function* wantedTogether() {
  let waiting = [];
  let wake;
  let isEnded = false;
  const reading = (async () => {
    for await (const record of wanted()) {
      waiting.push(record);
      wake?.();
    }
    isEnded = true;
    wake?.();
  })();
  while (!isEnded || waiting.length > 0) {
    if (waiting.length === 0) await new Promise((resolve) => (wake = resolve));
    // The remaining lines in the pipe arrive within this time.
    await new Promise((resolve) => setTimeout(resolve, 5));
    const together = waiting;
    waiting = [];
    if (together.length > 0) yield together;
  }
  await reading;
}

export function tellRecord({ topic, partition, offset, timestamp, key, value, headers }) {
  say({
    record: {
      topic,
      partition,
      offset: Number(offset),
      timestamp: Number(timestamp),
      key: encoded(key),
      value: encoded(value),
      headers: headers.map(([name, data]) => [name.toString(), encoded(data)]),
    },
  });
}

/** Executes the steps in order, each a method with its arguments, and prints the result of each. */
export async function administer(admin, steps) {
  for (const [step, ...given] of steps) {
    try {
      say({ answer: (await admin[step](...given)) ?? null });
    } catch (error) {
      // An error of the broker is a result too.
      say({ answer: null, error: namesOf(error).join(' ') });
    }
  }
}

/** Calls `send` with each of the logins, and prints the result of each. */
export async function tryLogins(attempts, send) {
  const messages = (error) => [error.message, ...[error.cause ?? [], error.errors ?? []].flat().flatMap(messages)];
  for (const attempt of attempts) {
    say(
      await send(attempt).then(
        () => ({}),
        (error) => ({ error: messages(error).join(' ') }),
      ),
    );
  }
}

/** Returns the names of an error and of all errors that it contains. */
export function namesOf(error) {
  const own = error.apiId ?? error.type ?? error.code ?? error.message;
  return [own, ...[error.cause ?? [], error.errors ?? []].flat().flatMap(namesOf)];
}

/** Resolves at SIGTERM. */
export function stopped() {
  return new Promise((resolve) => process.once('SIGTERM', resolve));
}

function encoded(data) {
  return data === null || data === undefined ? null : Buffer.from(data).toString('base64');
}

function decoded(text) {
  return text === null ? null : Buffer.from(text, 'base64');
}
