// SCRAM shows the salt and the iterations of a user before the client has proved anything. An unknown user therefore
// gets a decoy: it looks like the real credentials of the cluster, is the same on every broker and at every attempt,
// and no password matches it. Its salt is derived from the cluster id, which Kafka's protocol shows only after a login.
import { type Crypto, concatBytes, type HashName, SCRAM_ITERATIONS_MIN, utf8Encode } from '@moldau/base';
import type { ClusterImage, ScramCredential } from '@moldau/metadata';

/** Kafka's Java client makes salts of these characters, others of random bytes. */
const BASE_36 = utf8Encode('0123456789abcdefghijklmnopqrstuvwxyz');
const BLOCK_BYTES = 64;

/** The properties of a credential that a client can see and that are not random. */
interface Shape {
  readonly iterations: number;
  readonly saltBytes: number;
  readonly isText: boolean;
}

const SHAPE_DEFAULT: Shape = { iterations: SCRAM_ITERATIONS_MIN, saltBytes: 32, isText: false };

export class DecoyCredentials {
  readonly #crypto: Crypto;
  #source: ClusterImage['credentials'] | undefined;
  #shapes: Partial<Record<HashName, readonly Shape[]>> = {};

  constructor(crypto: Crypto) {
    this.#crypto = crypto;
  }

  of({ clusterId, credentials }: ClusterImage, user: string, mechanism: HashName): ScramCredential {
    if (credentials !== this.#source) this.#shapes = {};
    this.#source = credentials;
    this.#shapes[mechanism] ??= shapesOf(credentials, mechanism);
    const shapes = this.#shapes[mechanism];
    const derive = (purpose: string): Uint8Array =>
      this.#crypto.hmac('sha-512', utf8Encode(clusterId), utf8Encode(`${purpose} ${user}`));
    const [choice = 0] = derive('shape');
    const { iterations, saltBytes, isText } = shapes[choice % shapes.length] ?? SHAPE_DEFAULT;
    const blocks = Array.from({ length: Math.ceil(saltBytes / BLOCK_BYTES) }, (_, at) => derive(`${mechanism}/${at}`));
    const bytes = concatBytes(blocks).slice(0, saltBytes);
    const salt = isText ? bytes.map((byte) => BASE_36[byte % BASE_36.length] ?? 0) : bytes;
    const none = new Uint8Array(0);
    return { user, mechanism, iterations, salt, storedKey: none, serverKey: none, declaredBy: undefined };
  }
}

/** Returns the distinct shapes, in the same order on every broker. */
function shapesOf(credentials: ClusterImage['credentials'], of: HashName): Shape[] {
  const shapes = new Map<string, Shape>();
  for (const { mechanism, iterations, salt } of credentials.values()) {
    if (mechanism !== of) continue;
    const shape = { iterations, saltBytes: salt.length, isText: salt.every((byte) => BASE_36.includes(byte)) };
    shapes.set(JSON.stringify(shape), shape);
  }
  return [...shapes].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, shape]) => shape);
}
