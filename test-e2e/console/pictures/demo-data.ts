/** What the cluster of the pictures has besides the trading example. */
import { bytes, type Client, json, string } from '@moldau/client';
import { frame, RegistryClient } from '@moldau/registry-client';
import { parseSchema } from '@moldau/schemas';

const PAYMENT_FIELDS = [
  { name: 'id', type: 'long' },
  { name: 'customer', type: 'string' },
  { name: 'amount', type: 'double' },
];
const QUOTE =
  'syntax = "proto3";\npackage market;\nmessage Quote { string symbol = 1; double bid = 2; double ask = 3; }';
const CUSTOMER = { type: 'object', properties: { name: { type: 'string' } }, required: ['name'] };
const CUSTOMERS = ['ada', 'grace', 'edsger', 'barbara', 'leslie'];

/** Creates a topic of Avro records with two versions of its schema, other subjects, and a group that lags behind. */
export async function addPayments(client: Client, registryUrl: string): Promise<void> {
  const registry = new RegistryClient({ url: registryUrl });
  const avro = (fields: readonly object[]): string =>
    JSON.stringify({ type: 'record', name: 'Payment', namespace: 'shop', fields });
  const text = avro([...PAYMENT_FIELDS, { name: 'currency', type: 'string', default: 'EUR' }]);
  await registry.register('payments-value', { schema: avro(PAYMENT_FIELDS) });
  const id = await registry.register('payments-value', { schema: text });
  await registry.register('quotes-value', { schemaType: 'PROTOBUF', schema: QUOTE });
  await registry.register('customers-value', { schemaType: 'JSON', schema: JSON.stringify(CUSTOMER) });
  await client
    .admin()
    .createTopics([{ name: 'payments', partitions: 3, configs: { 'retention.ms': String(30 * 86_400_000) } }]);
  const schema = parseSchema({ type: 'AVRO', text });
  await using producer = client.producer({ key: string(), value: bytes() });
  await Promise.all(
    Array.from({ length: 3_000 }, (_, at) => {
      const customer = CUSTOMERS[at % CUSTOMERS.length] ?? '';
      const value = frame(
        id,
        schema.encode({ id: 70_000 + at, customer, amount: ((at * 7_919) % 50_000) / 100, currency: 'EUR' }),
      );
      return producer.send('payments', {
        key: customer,
        value,
        partition: at % 3,
        timestamp: Date.now() - (3_000 - at) * 1_000,
      });
    }),
  );
  const offsets = [940n, 612n, 1_000n].map((offset, partition) => ({ topic: 'payments', partition, offset }));
  await client.admin().alterGroupOffsets('billing', offsets);
}

/** Creates a topic on one broker, and fills it with about `kibibytes` of JSON. */
export async function addLog(client: Client, name: string, kibibytes: number): Promise<void> {
  const assignments = [0, 1, 2].map((partition) => ({ partition, brokerIds: [1] }));
  await client.admin().createTopics([{ name, assignments }]);
  await using producer = client.producer({ value: json() });
  const sent = Array.from({ length: kibibytes }, (_, at) =>
    producer.send(name, { value: { at, text: crypto.randomUUID().repeat(27) }, partition: ((at % 6) % 4) % 3 }),
  );
  await Promise.all(sent);
}

/** Creates users with ACLs and quotas. */
export async function addUsers(client: Client): Promise<void> {
  const admin = client.admin();
  for (const name of ['analytics', 'billing', 'checkout'])
    await admin.setPassword({ name, password: crypto.randomUUID() });
  await admin.createAcls([
    { principal: 'User:checkout', operation: 'write', resourceType: 'topic', resourceName: 'payments' },
    { principal: 'User:billing', operation: 'read', resourceType: 'topic', resourceName: 'payments' },
    { principal: 'User:billing', operation: 'read', resourceType: 'group', resourceName: 'billing' },
    {
      principal: 'User:analytics',
      operation: 'read',
      resourceType: 'topic',
      resourceName: 'shop.',
      patternType: 'prefixed',
    },
    {
      principal: 'User:analytics',
      operation: 'read',
      resourceType: 'topic',
      resourceName: 'payments',
      permission: 'deny',
    },
  ]);
  await admin.alterQuotas([
    { entity: { user: 'analytics' }, values: { consumer_byte_rate: 20 * 2 ** 20, request_percentage: 50 } },
    { entity: { user: 'checkout', clientId: 'web' }, values: { producer_byte_rate: 5 * 2 ** 20 } },
    { entity: { user: null }, values: { producer_byte_rate: 100 * 2 ** 20, consumer_byte_rate: 200 * 2 ** 20 } },
    { entity: { ip: '192.0.2.17' }, values: { connection_creation_rate: 20 } },
  ]);
}

/** Begins a transaction that ends with the stack. */
export async function leaveTransactionOpen(client: Client, stack: AsyncDisposableStack): Promise<void> {
  const producer = stack.use(
    client.producer({ transactionalId: 'checkout-1', value: json(), transactionTimeoutMs: 900_000 }),
  );
  const [sent, ended] = [Promise.withResolvers<unknown>(), Promise.withResolvers<void>()];
  const committed = producer.transaction(async (transaction) => {
    sent.resolve(await transaction.send('clickstream', { value: { at: 0 } }));
    await ended.promise;
  });
  stack.defer(async () => {
    ended.resolve();
    await committed;
  });
  await Promise.race([sent.promise, committed]);
}
