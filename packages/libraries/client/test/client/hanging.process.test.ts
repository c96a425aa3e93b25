import { execFile } from 'node:child_process';
import dns from 'node:dns';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClient } from '../../src/index.ts';

const PROGRAM = fileURLToPath(new URL('hanging-run.ts', import.meta.url));
const logger = pinoLogger({ level: 'silent' });

type Answer = (error: Error | null, found?: readonly dns.LookupAddress[]) => void;

/** Replaces the name server. Returns the function that answers each lookup of `broker.test`. */
function lookups(): Answer[] {
  const asked: Answer[] = [];
  const real = dns.lookup;
  const spy = vi.spyOn(dns, 'lookup').mockImplementation((...args: unknown[]) => {
    if (args[0] === 'broker.test') asked.push(args.at(-1) as Answer);
    else Reflect.apply(real, dns, args);
  });
  onTestFinished(() => spy.mockRestore());
  return asked;
}

test('client close: the program ends while dials, handshakes and requests for tokens hang', async () => {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [PROGRAM], { timeout: 60_000 });
  expect(stdout + stderr).toBe('closed\n');
});

test.each(['', 'kafka://'])('name lookup: dials to %sHOST share one that hangs, and go on after it', async (scheme) => {
  await using cluster = await startCluster({ topics: ['t'] });
  const address = `${scheme}${(scheme === '' ? cluster.bootstrap : cluster.kafka)[0]}`;
  const bootstrap = [address.replace('127.0.0.1', 'broker.test')];
  const asked = lookups();
  for (const _ of [1, 2, 3]) {
    await using client = createClient({ bootstrap, logger });
    await expect(client.admin().listTopics({ timeoutMs: 50 })).rejects.toMatchObject({ retriable: true });
  }
  expect(asked).toHaveLength(1);

  await using client = createClient({ bootstrap, logger });
  const topics = client.admin().listTopics();
  asked[0]?.(Object.assign(new Error('getaddrinfo EAI_AGAIN'), { code: 'EAI_AGAIN' }));
  await vi.waitUntil(() => asked.length === 2, { timeout: 10_000 });
  asked[1]?.(Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' }));
  await vi.waitUntil(() => asked.length === 3, { timeout: 10_000 });
  asked[2]?.(null, [{ address: '127.0.0.1', family: 4 }]);
  expect(await topics).toContain('t');
});
