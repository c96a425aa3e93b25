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
  const respond = (message: object): void => void child.send(message, () => undefined);
  child.on('message', (question) => {
    if (sasl?.mechanism !== 'oauthbearer') return respond({ tls, sasl });
    if (question === 'security') return respond({ tls, sasl: { ...sasl, token: undefined } });
    Promise.resolve()
      .then(sasl.token)
      .then(
        (token) => respond({ token }),
        (error: unknown) => respond({ error }),
      );
  });
}

export async function securityOfParent(): Promise<ClientSecurity> {
  const { tls, sasl } = await ask<ClientSecurity>('security');
  const token = async (): Promise<string> => (await ask<{ token: string }>('token')).token;
  return { tls, sasl: sasl?.mechanism === 'oauthbearer' ? { ...sasl, token } : sasl };
}

async function ask<Response>(question: 'security' | 'token'): Promise<Response> {
  process.send?.(question);
  const [response] = await once(process, 'message');
  if ('error' in response) throw response.error;
  return response;
}
