import { pinoLogger } from '@moldau/host';
import { startRegistry } from '@moldau/registry';
import { frame, RegistryClient, SCHEMA_ID_HEADERS } from '@moldau/registry-client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { startConsole } from '../src/index.ts';
import { Viewer } from './viewer.ts';

/* A mask names a field, so a viewer who may change schemas must not be able to give a stored record other names. */

const NUMBER = '4111111111111111';
const PAYLOAD = Buffer.concat([Buffer.of(NUMBER.length * 2), Buffer.from(NUMBER)]);
const card = (field: string) => ({
  schema: JSON.stringify({ type: 'record', name: 'Card', fields: [{ name: field, type: 'string' }] }),
});
const holding = (name: string, type: string, subject: string) => ({
  schema: JSON.stringify({ type: 'record', name, fields: [{ name: type.toLowerCase(), type }] }),
  references: [{ name: type, subject, version: 1 }],
});
const PAYMENT = holding('Payment', 'Card', 'card');

type Change = readonly [method: string, path: string, body: object];
const RENAMED: Change = ['POST', 'subjects/card/versions', card('n')];

interface Case {
  /** Registered in this order. The last one is the schema of the record. */
  readonly schemas: Readonly<Record<string, { schema: string }>>;
  readonly byGuid?: boolean;
  readonly changes: readonly Change[];
  /** Null: the value is hidden whole. */
  readonly shown: unknown;
}

const CASES: Readonly<Record<string, Case>> = {
  'an alias of a referenced subject': {
    schemas: { card: card('number'), payments: PAYMENT },
    changes: [
      ['POST', 'subjects/mine/versions', card('n')],
      ['PUT', 'config/card', { alias: 'mine' }],
    ],
    shown: { card: { number: '[hidden]' } },
  },
  'an alias of the default context': {
    schemas: { payments: card('number') },
    changes: [
      ['POST', 'subjects/:.mine:card/versions', card('n')],
      ['PUT', 'config', { alias: ':.mine:card' }],
    ],
    shown: { number: '[hidden]' },
  },
  'a subject with the name of an indirect reference in another context': {
    schemas: {
      ':.shop:card': card('number'),
      ':.shop:payment': PAYMENT,
      orders: holding('Order', 'Payment', ':.shop:payment'),
    },
    changes: [RENAMED],
    shown: { payment: { card: { number: '[hidden]' } } },
  },
  'a subject with the name of a reference of a guid in another context': {
    schemas: { ':.shop:card': card('number'), ':.shop:payments': PAYMENT },
    byGuid: true,
    changes: [RENAMED],
    shown: { card: { number: '[hidden]' } },
  },
  'the same guid with other references': {
    schemas: { ':.shop:card': card('number'), ':.shop:payments': PAYMENT },
    byGuid: true,
    changes: [RENAMED, ['POST', 'subjects/payments/versions', PAYMENT]],
    shown: null,
  },
};

test.each(Object.entries(CASES))('masking: it is not undone by %s', async (_name, each) => {
  await using cluster = await startCluster({ topics: [{ name: 'payments', partitions: 1 }] });
  const client = { bootstrap: cluster.bootstrap };
  await using registry = await startRegistry({ client, listen: '127.0.0.1:0' });
  const api = new RegistryClient({ url: registry.url });
  for (const [subject, schema] of Object.entries(each.schemas)) await api.register(subject, schema);
  const { id, guid = '' } = await api.version(Object.keys(each.schemas).at(-1) ?? '', 1);
  const headers = [{ name: SCHEMA_ID_HEADERS.value, value: Buffer.from(`01${guid.replaceAll('-', '')}`, 'hex') }];
  const record = each.byGuid ? { value: PAYLOAD, headers } : { value: frame(id, PAYLOAD) };
  await cluster.client().producer().send('payments', record);

  const masks = [{ topic: 'payments', part: 'value', path: '$..number' }] as const;
  const auditLogger = pinoLogger({ write: () => undefined });
  await using server = await startConsole({
    client,
    listen: '127.0.0.1:0',
    auditLogger,
    registry: { url: registry.url },
    masks,
  });
  const viewer = new Viewer(server.url);
  for (const [method, path, body] of each.changes) await viewer.ask(method, `/api/registry/${path}`, body);
  const { json } = await viewer.get('/api/topics/payments/partitions/0/records?offset=0');
  expect(json.records[0].value.data).toEqual(each.shown);
});
