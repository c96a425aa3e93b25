/** The messages of the REST API, with the names that they have in JSON. */

export const SCHEMA_TYPES = ['AVRO', 'JSON', 'PROTOBUF'] as const;
/** The format of a schema. `JSON` is JSON Schema. */
export type SchemaType = (typeof SCHEMA_TYPES)[number];

export const COMPATIBILITY_LEVELS = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const;
/** Which earlier versions a new version must agree with, and in which direction. */
export type CompatibilityLevel = (typeof COMPATIBILITY_LEVELS)[number];

export const MODES = ['READWRITE', 'READONLY', 'READONLY_OVERRIDE', 'IMPORT'] as const;
/** Which changes a registry or a subject accepts. */
export type Mode = (typeof MODES)[number];

/** A version of a subject. */
export interface SubjectVersion {
  readonly subject: string;
  readonly version: number;
}

/** A schema that another one uses. */
export interface SchemaReference extends SubjectVersion {
  /** The full name of an Avro type, the URL in a `$ref`, or the path of a Protobuf import. */
  readonly name: string;
}

/** What users note about a schema. */
export interface SchemaMetadata {
  readonly tags?: Readonly<Record<string, readonly string[]>> | undefined;
  readonly properties?: Readonly<Record<string, string>> | undefined;
  readonly sensitive?: readonly string[] | undefined;
}

/** Rules that serializers run. A registry only stores them. */
export type RuleSet = Readonly<Record<string, unknown>>;

/** A schema as it is sent to the registry. */
export interface SchemaDefinition {
  readonly schema: string;
  /** Default AVRO. */
  readonly schemaType?: SchemaType | undefined;
  readonly references?: readonly SchemaReference[] | undefined;
  readonly metadata?: SchemaMetadata | undefined;
  readonly ruleSet?: RuleSet | undefined;
}

/** A schema as the client returns it: the defaults are filled in. */
export interface Schema extends SchemaDefinition {
  readonly schemaType: SchemaType;
  readonly references: readonly SchemaReference[];
  /** Identifies the content in all contexts. Older registries have none. */
  readonly guid?: string | undefined;
}

/** A schema at its place in a subject. */
export interface SchemaVersion extends Schema, SubjectVersion {
  readonly id: number;
  /** Whether the version is soft-deleted. Older registries do not say. */
  readonly deleted?: boolean | undefined;
  /** The time of its last change, in ms since 1970. Older registries do not say. */
  readonly ts?: number | undefined;
}

/** The settings of the registry, of a context or of a subject. */
export interface RegistryConfig {
  readonly compatibilityLevel?: CompatibilityLevel | undefined;
  /** Whether schemas are normalized if a request does not ask for it. */
  readonly normalize?: boolean | undefined;
  /** The subject that this name stands for. */
  readonly alias?: string | undefined;
  /** A property of the metadata. Only versions with the same value of it are compared. */
  readonly compatibilityGroup?: string | undefined;
  /** STRICT (default), or LENIENT, under which an open object of JSON Schema may gain and lose properties. */
  readonly compatibilityPolicy?: string | undefined;
  /** Whether the names in the property `confluent:reserved` stay reserved and unused. Default false. */
  readonly validateFields?: boolean | undefined;
  /** With false, a new schema is checked only as leniently as a stored one. Default true. */
  readonly validateNewSchemas?: boolean | undefined;
  readonly defaultMetadata?: SchemaMetadata | undefined;
  readonly overrideMetadata?: SchemaMetadata | undefined;
  readonly defaultRuleSet?: RuleSet | undefined;
  readonly overrideRuleSet?: RuleSet | undefined;
}

/** The `error_code` of a rejection. Its first three digits are the HTTP status. */
export const ERROR_CODES = {
  subjectNotFound: 40401,
  versionNotFound: 40402,
  schemaNotFound: 40403,
  subjectSoftDeleted: 40404,
  subjectNotSoftDeleted: 40405,
  versionSoftDeleted: 40406,
  versionNotSoftDeleted: 40407,
  configNotFound: 40408,
  modeNotFound: 40409,
  incompatibleSchema: 40901,
  invalidSchema: 42201,
  invalidVersion: 42202,
  invalidCompatibilityLevel: 42203,
  invalidMode: 42204,
  operationNotPermitted: 42205,
  referenceExists: 42206,
  idDoesNotMatch: 42207,
  invalidSubject: 42208,
  schemaTooLarge: 42209,
  invalidRuleSet: 42210,
  contextNotEmpty: 42211,
  storeFailed: 50001,
  timedOut: 50002,
} as const;
