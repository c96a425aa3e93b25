/** Answers the requests of registry-clients.process.test.ts with @confluentinc/schemaregistry. */
import { createInterface } from 'node:readline';
import { create, createFileRegistry, createMutableRegistry, fromJson } from '@bufbuild/protobuf';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import { SchemaRegistryClient } from '../schemaregistry/dist/schemaregistry-client.js';
import { AvroDeserializer, AvroSerializer } from '../schemaregistry/dist/serde/avro.js';
import { JsonDeserializer, JsonSerializer } from '../schemaregistry/dist/serde/json.js';
import { ProtobufDeserializer, ProtobufSerializer } from '../schemaregistry/dist/serde/protobuf.js';
import { SerdeType } from '../schemaregistry/dist/serde/serde.js';

const connect = () => new SchemaRegistryClient({ baseURLs: [process.argv[2]] });
const DESERIALIZERS = { AVRO: AvroDeserializer, JSON: JsonDeserializer, PROTOBUF: ProtobufDeserializer };

const OPERATIONS = {
  async write({ type: schemaType, topic, value, schema, part, descriptors }) {
    const client = connect();
    if (schemaType === 'PROTOBUF') {
      const files = createFileRegistry(fromJson(FileDescriptorSetSchema, descriptors));
      const order = files.getMessage('shop.Order');
      const config = { autoRegisterSchemas: true, registry: createMutableRegistry(order) };
      const serializer = new ProtobufSerializer(client, SerdeType.VALUE, config);
      return (await serializer.serialize(topic, create(order, value))).toString('hex');
    }
    await client.register(`${topic}-part`, { schemaType, schema: part.schema });
    const references = [{ name: part.name, subject: `${topic}-part`, version: 1 }];
    await client.register(`${topic}-value`, { schemaType, schema, references });
    const Serializer = schemaType === 'AVRO' ? AvroSerializer : JsonSerializer;
    const serializer = new Serializer(client, SerdeType.VALUE, { useLatestVersion: true, validate: true });
    return (await serializer.serialize(topic, value)).toString('hex');
  },

  read({ type, topic, hex }) {
    const deserializer = new DESERIALIZERS[type](connect(), SerdeType.VALUE, { validate: true });
    return deserializer.deserialize(topic, Buffer.from(hex, 'hex'));
  },

  async manage({ subject, schemas: [first, incompatible] }) {
    const client = connect();
    const id = await client.register(subject, { schema: first });
    await client.updateCompatibility(subject, 'FULL');
    return {
      isFound: (await connect().getId(subject, { schema: first })) === id,
      level: await client.getCompatibility(subject),
      isCompatible: (await client.testSubjectCompatibility(subject, { schema: incompatible })) === true,
      rejection: await client.register(subject, { schema: incompatible }).catch((error) => error.errorCode),
      isListed: (await client.getAllSubjects()).includes(subject),
      versions: await client.getAllVersions(subject),
      deleted: await client.deleteSubject(subject),
    };
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  const response = await OPERATIONS[request.operation](request).then(
    (result) => ({ result }),
    (error) => ({ error: error.stack }),
  );
  process.stdout.write(`${JSON.stringify(response, (key, value) => (key === '$typeName' ? undefined : value))}\n`);
}
