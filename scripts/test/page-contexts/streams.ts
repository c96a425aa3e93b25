import { CLIENT } from './client.ts';

const STREAMS = `
  import { float64, int64, keyValueStore, streams, topic, windowed } from '@moldau/streams';
  const builder = streams();`;

export const STREAMS_CONTEXTS: Readonly<Record<string, string>> = {
  'guide/streams': `${CLIENT} ${STREAMS}
    const orders = topic('orders', string(), json<{ user: string; total: number }>());
    const perUser = topic('orders-per-user', windowed(string(), '5m'), int64());
    const events = topic('events', string(), json<{ id: string }>());
    const payments = topic('payments', string(), float64());
    const accounts = builder.table(topic('accounts', string(), json<{ user: string }>()));
    const users = builder.table(topic('users', string(), json<{ name: string }>()));`,
  'guide/streams-operate': `${CLIENT} ${STREAMS}`,
  'guide/streams-queries': `${CLIENT} ${STREAMS}
    declare const cert: string, key: string, ca: string;
    declare function isCustomer(cookie: string | undefined): boolean;`,
};
