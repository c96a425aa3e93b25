import { CLIENT } from './client.ts';

const STREAMS = `${CLIENT}
  import { float64, keyValueStore, streams, topic } from '@moldau/streams';
  const builder = streams();`;

export const STREAMS_CONTEXTS: Readonly<Record<string, string>> = {
  'guide/streams-operate': `${STREAMS}
    const purchases = topic('purchases', string(), json<{ item: string; cents: number }>());
    const totals = builder.table(topic('spending', string(), json<number>()));
    declare const app: import('@moldau/streams').Application;`,
  'reference/streams': `${STREAMS}
    const orders = topic('orders', string(), json<{ user: string; total: number }>());
    const events = topic('events', string(), json<{ id: string }>());
    const payments = topic('payments', string(), float64());
    const accounts = builder.table(topic('accounts', string(), json<{ user: string }>()));
    const users = builder.table(topic('users', string(), json<{ name: string }>()));`,
};
