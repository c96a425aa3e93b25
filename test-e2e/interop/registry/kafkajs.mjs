/** Answers the requests of registry-clients.process.test.ts with @kafkajs/confluent-schema-registry. */
import { createInterface } from 'node:readline';
import { SchemaRegistry } from '@kafkajs/confluent-schema-registry';

const connect = () => new SchemaRegistry({ host: process.argv[2] });

const OPERATIONS = {
  async write({ type, topic, value, schema, part }) {
    const registry = connect();
    await registry.register({ type, schema: part.schema }, { subject: `${topic}-part` });
    const references = [{ name: part.name, subject: `${topic}-part`, version: 1 }];
    const { id } = await registry.register({ type, schema, references }, { subject: `${topic}-value` });
    return (await registry.encode(id, value)).toString('hex');
  },

  read: ({ hex }) => connect().decode(Buffer.from(hex, 'hex')),

  async manage({ subject, schemas: [first, incompatible] }) {
    const registry = connect();
    const options = { subject, compatibility: 'FULL' };
    const { id } = await registry.register({ type: 'AVRO', schema: first }, options);
    const rejection = await registry.register({ type: 'AVRO', schema: incompatible }, options).catch((error) => error);
    return {
      isFound: (await registry.getRegistryIdBySchema(subject, { type: 'AVRO', schema: first })) === id,
      status: rejection.status,
    };
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  const response = await OPERATIONS[request.operation](request).then(
    (result) => ({ result }),
    (error) => ({ error: error.stack }),
  );
  process.stdout.write(`${JSON.stringify(response)}\n`);
}
