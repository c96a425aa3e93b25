import type { ByteStreams, RpcConnectOptions } from '@moldau/base';
import type { Credentials } from '../../cluster/security/credentials.ts';
import type { ClientPorts } from '../../ports/ports.ts';
import { LoginRetries } from './login-retries.ts';

/** Time between two warnings of one kind about one broker. A client may stay at its quota for days. */
const WARNING_INTERVAL_MS = 60_000;

/** What the connections of one client share. */
export interface KafkaPorts extends Pick<ClientPorts, 'clock' | 'timers' | 'logger' | 'random'> {
  readonly byteStreams: ByteStreams;
  readonly credentials?: Credentials | undefined;
  readonly logins: LoginRetries;
  /** Set by each channel. */
  readonly expected?: RpcConnectOptions['expected'];
  /** Whether the broker that last told its versions can compare itself with the expected one (KIP-1242). */
  readonly brokers: { checkIdentity: boolean };
  /** Logs a warning about a broker, unless it was logged a short time ago. */
  readonly warn: (event: string, fields: { readonly address: string } & Record<string, string | number>) => void;
}

export function kafkaPorts(ports: Omit<KafkaPorts, 'logins' | 'warn' | 'brokers'>): KafkaPorts {
  const quietUntilMs = new Map<string, number>();
  const warn: KafkaPorts['warn'] = (event, fields) => {
    const key = `${event} ${fields.address}`;
    const nowMs = ports.clock.nowMs();
    if (nowMs < (quietUntilMs.get(key) ?? -Infinity)) return;
    quietUntilMs.set(key, nowMs + WARNING_INTERVAL_MS);
    ports.logger.warn(event, fields);
  };
  return { ...ports, logins: new LoginRetries(ports), warn, brokers: { checkIdentity: false } };
}
