/**
 * Ends the preStop hook when the release is uninstalled: its last nodes would never be allowed to stop. The sign is
 * that DNS denies all names of RELEASE_SERVICES. A DNS server that fails or does not answer is no such sign.
 */
import { NOTFOUND, Resolver } from 'node:dns/promises';
import process from 'node:process';

const ASK_EVERY_MS = 1000;
/** An upgrade may delete a service and create it again. */
const DENIALS_MIN = 5;

const { RELEASE_SERVICES = '' } = process.env;
const resolver = new Resolver({ timeout: ASK_EVERY_MS, tries: 1 });
const timer = setTimeout(() => void check().catch(fail), ASK_EVERY_MS).unref();
let denials = 0;

function fail(bug: unknown): never {
  process.stderr.write(`the watch for the end of the release failed: ${bug}\n`);
  process.exit(1);
}

async function check(): Promise<void> {
  const answers = await Promise.allSettled(RELEASE_SERVICES.split(',').map((name) => resolver.resolve4(name)));
  denials = answers.every((each) => each.status === 'rejected' && each.reason.code === NOTFOUND) ? denials + 1 : 0;
  if (denials >= DENIALS_MIN) process.exit(0);
  timer.refresh();
}
