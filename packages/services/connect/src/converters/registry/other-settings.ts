/** The settings of Confluent's three converters, of their serializers and of their client that are no fields here. */
import { NO_ENVELOPE } from '../../sdk/built-in.ts';
import type { ForeignSettings } from '../../sdk/config.ts';

/** Confluent's client also reads its settings below `schema.registry.`. */
const ofClient = (...names: readonly string[]): string[] => names.flatMap((name) => [name, `schema.registry.${name}`]);
const SERIALIZERS = 'io.confluent.kafka.serializers';

export const OTHER_SETTINGS: ForeignSettings = {
  noBearing: [
    ...NO_ENVELOPE.noBearing,
    {
      names: [
        'schemas.cache.config',
        'max.schemas.per.subject',
        'latest.cache.size',
        'missing.*',
        'http.*.timeout.ms',
        'max.retries',
        'retries.*',
        'schema.registry.url.randomize',
        'use.apache.http.client',
      ],
      why: 'The converter sizes its caches itself, and waits for a registry without end.',
    },
    {
      names: [
        'specific.*',
        'derive.type',
        'schema.reflection',
        'avro.reflection.allow.null',
        'avro.use.logical.type.converters',
        'avro.remove.java.properties',
        'json.*.type',
        'json.*.packages',
        'type.property',
        'json.fail.unknown.properties',
        'json.write.dates.iso8601',
        'json.oneof.for.nullables',
        'json.default.property.inclusion',
        'json.schema.spec.version',
      ],
      why: 'They concern Java classes.',
    },
    { names: ['*.compatibility.strict'], why: 'Each record is checked against the schema with which it is written.' },
    { names: ['reference.*', 'skip.known.types'], why: 'The schemas of a source have no references.' },
  ],
  warned: [
    {
      names: ['enhanced.*.schema.support', 'generalized.sum.type.support', 'int.for.enums'],
      why: 'An enum is a string, and the fields of a union have short names unless two are equal.',
      harmless: ['false'],
    },
    {
      names: [
        'flatten.unions',
        'flatten.singleton.unions',
        'use.optional.for.nonrequired',
        'optional.for.proto2',
        'avro.fail.on.trailing.data',
      ],
      why: 'The converter always acts as with `true`.',
      harmless: ['true'],
    },
    {
      names: [
        'generate.struct.for.nulls',
        'generate.index.for.unions',
        'wrapper.for.raw.primitives',
        'allow.optional.map.keys',
        'discard.type.doc.default',
        'ignore.modern.dialects',
        'preserve.additional.properties',
        'json.indent.output',
        'json.envelope.detection',
        'propagate.schema.tags',
        'schema.format',
      ],
      why: 'The mapping of types is fixed.',
      harmless: ['false'],
    },
    {
      names: ofClient('*.auth.credentials.source', 'bearer.auth.*', 'request.header.*'),
      why: 'The login is `basic.auth.user.info`, `bearer.auth.token`, or in the URL.',
      harmless: ['URL', 'USER_INFO', 'STATIC_TOKEN'],
    },
    {
      names: ofClient('ssl.*'),
      why: 'TLS takes PEM in `schema.registry.ssl.truststore.certificates`, `.keystore.certificate.chain` and `.keystore.key`.',
      harmless: ['PEM', 'https'],
    },
    { names: ofClient('proxy.*'), why: 'Start the worker with `NODE_USE_ENV_PROXY=1` and `HTTPS_PROXY`.' },
  ],
  unsupported: [
    { names: ['use.schema.guid', 'use.latest.with.metadata'], instead: 'Write `use.schema.id`.' },
    {
      names: ['*.schema.id.serializer', '*.schema.id.deserializer', 'context.name.strategy'],
      instead: 'Remove it: the id stands before the payload, and the URL selects a context.',
      harmless: [
        'schema.id.PrefixSchemaIdSerializer',
        'schema.id.PrefixSchemaIdDeserializer',
        'schema.id.DualSchemaIdDeserializer',
        'context.NullContextNameStrategy',
      ].map((name) => `${SERIALIZERS}.${name}`),
    },
    {
      names: ['rule.*', 'validation.rules.*', 'execution.environment', 'json.validate.before.domain.rules'],
      instead: 'Rules do not run, so they encrypt and check nothing. Use a transform such as MaskField.',
      harmless: ['false'],
    },
  ],
};
