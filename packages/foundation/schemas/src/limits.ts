/** Characters of one schema. A record of the topic `_schemas` holds 1 MiB by default. */
export const SCHEMA_LENGTH_MAX: number = 4 * 1024 * 1024;
/** Direct and indirect references of one schema. Together with it they have at most {@link SCHEMA_LENGTH_MAX} characters. */
export const REFERENCES_MAX = 1000;
/** Characters of the full name of a type or field. Nested types repeat the names around them. */
export const NAME_LENGTH_MAX = 1024;
/** Levels of a value, and of the text of a schema. The code that walks them is recursive. */
export const DEPTH_MAX = 200;
/** Bytes of an encoded payload. Defaults can make it much larger than its value. */
export const PAYLOAD_BYTES_MAX: number = 128 * 1024 * 1024;

/** Steps that each byte of a payload allows. A step is one value, or one rule of a JSON Schema applied to one value. */
export const STEPS_PER_BYTE = 32;
/** Steps that the validation of any payload may take. It is small, because one batch can hold 100,000 payloads. */
export const VALIDATION_STEPS_MIN = 2048;
/** Steps that decoding or encoding any value may take. */
export const CODING_STEPS_MIN: number = 256 * 1024;
/** Steps of decoding one payload. They bound the memory of its value. */
export const DECODING_STEPS_MAX: number = 16 * 1024 * 1024;
/** Steps of comparing two schemas. */
export const COMPARISON_STEPS_MAX = 4_000_000;
/** Values in a sample. Further ones are left out where the schema allows it. */
export const SAMPLE_VALUES_MAX = 2000;
/** Gaps that a schema names. The first ones tell enough. */
export const GAPS_MAX = 100;
