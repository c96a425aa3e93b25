/**
 * The parts of a definition. A definition is data: the wire type of each field and the versions that have it. The
 * codec, the TypeScript types and the limits are derived from it.
 */

/**
 * A range of versions, both ends included, as in Kafka's documentation: `'3'`, `'2-5'`, or `'4+'` for 4 up to the API's
 * last.
 */
export type VersionRange = `${number}` | `${number}-${number}` | `${number}+`;

/** The TypeScript type of each wire type. */
export interface ScalarValues {
  bool: boolean;
  int8: number;
  int16: number;
  /** Used for ports in DescribeQuorum and AddRaftVoter. */
  uint16: number;
  int32: number;
  /** A safe integer. The decoder rejects larger numbers as malformed. */
  int64: number;
  /**
   * For numbers that a user may choose freely, such as offsets and times. A number beyond 53 bits is decoded as the
   * largest (smallest) safe integer, and that integer is encoded as the largest (smallest) 64-bit number. No log
   * reaches either. A consumer that seeks to Java's `Long.MAX_VALUE` therefore gets "out of range" instead of losing
   * its connection.
   */
  int64Clamped: number;
  float64: number;
  /** The 22 characters that `uuidFromBytes` returns; {@link ZERO_UUID} means "none". */
  uuid: string;
  string: string;
  /**
   * A string for people to read. The encoder shortens one that is too long, so that an error response never fails
   * because of its message.
   */
  prose: string;
  bytes: Uint8Array;
  /** Record batches as they are stored. Decoding returns a view of the frame. */
  records: Uint8Array;
}

export type ScalarType = keyof ScalarValues;

interface FieldRules {
  /** Versions that have the field. Default: all. */
  readonly versions?: VersionRange;
  /** Versions in which the field may be null. Default: none. */
  readonly nullable?: VersionRange;
  /** Makes this a tagged field in all versions that have it. It is written only when it differs from its default. */
  readonly tag?: number;
  /**
   * Whether to drop the value in versions without the field. Otherwise encoding a value other than the default fails.
   */
  readonly ignorable?: true;
}

type ScalarField = {
  readonly [Type in ScalarType]: FieldRules & {
    readonly type: Type;
    /**
     * The decoded value in versions without the field, and the encoded value when the caller omits the field. Without a
     * default, the decoded value is 0, false, empty or {@link ZERO_UUID}, and the caller must not omit the field.
     */
    readonly default?: ScalarValues[Type] | null;
  };
}[ScalarType];

interface ArrayField extends FieldRules {
  readonly type: 'array';
  readonly of: ScalarType | Fields;
  readonly default?: readonly [] | null;
}

interface StructField extends FieldRules {
  readonly type: 'struct';
  readonly fields: Fields;
  readonly default?: null;
}

export type Field = ScalarField | ArrayField | StructField;

/** The fields of a structure in wire order. */
export interface Fields {
  readonly [name: string]: Field;
}

/** Means "no id": the request gives a name instead, or nothing has an id. */
export const ZERO_UUID = 'AAAAAAAAAAAAAAAAAAAAAA';
