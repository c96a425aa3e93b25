/**
 * Passes TLS and login to a child process over Node's IPC channel. Arguments and environment are visible to other
 * programs, and could not carry a new token after the first one has expired.
 */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import process from 'node:process';
import type { ClientSecurity } from '@moldau/client';

/** Answers the questions of {@link securityOfParent}. */
export function shareSecurity(child: ChildProcess, { tls, sasl }: ClientSecurity): void {
  // Sending fails if the child was killed meanwhile, which its 'close' reports.
  const answer = (message: object): void => void child.send(message, () => undefined);
  child.on('message', (question) => {
    if (sasl?.mechanism !== 'oauthbearer') return answer({ tls, sasl });
    if (question === 'security') return answer({ tls, sasl: { ...sasl, token: undefined } });
    Promise.resolve()
      .then(sasl.token)
      .then(
        (token) => answer({ token }),
        (error: unknown) => answer({ error }),
      );
  });
}

export async function securityOfParent(): Promise<ClientSecurity> {
  const { tls, sasl } = await ask<ClientSecurity>('security');
  const token = async (): Promise<string> => (await ask<{ token: string }>('token')).token;
  return { tls, sasl: sasl?.mechanism === 'oauthbearer' ? { ...sasl, token } : sasl };
}

async function ask<Answer>(question: 'security' | 'token'): Promise<Answer> {
  process.send?.(question);
  const [answer] = await once(process, 'message');
  if ('error' in answer) throw answer.error;
  return answer;
}
