/**
 * Writes the subject of a certificate as Java's `X500Principal.getName()` does (RFC 2253), because ACLs and mapping
 * rules that were written for Kafka contain that text. Node's own text has another order, other keywords and other
 * escapes, and lacks the encoded values that Java prints for attributes without a keyword.
 */
import type { X509Certificate } from 'node:crypto';

/** One value of DER: tag, length, content. */
interface Element {
  readonly tag: number;
  readonly content: Buffer;
  readonly whole: Buffer;
}

const KEYWORDS: ReadonlyMap<string, string> = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'STREET'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['0.9.2342.19200300.100.1.1', 'UID'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
]);

const UTF8_STRING = 0x0c;
const BMP_STRING = 0x1e;
/** PrintableString, T61String, IA5String, GeneralString. */
const BYTE_STRINGS = [0x13, 0x14, 0x16, 0x1b];
const VERSION_TAG = 0xa0;
/** Serial number, algorithm, issuer and validity precede the subject. */
const SUBJECT_INDEX = 4;

/** Returns undefined for a subject that is empty or is not DER. OpenSSL also accepts some BER. */
export function subjectName({ raw }: Pick<X509Certificate, 'raw'>): string | undefined {
  try {
    const [signed] = elementsOf(elementsOf(raw)[0]?.content);
    const subject = elementsOf(signed?.content).filter(({ tag }) => tag !== VERSION_TAG)[SUBJECT_INDEX];
    const names = elementsOf(subject?.content).map(({ content }) => elementsOf(content).map(attributeText).join('+'));
    return names.length === 0 ? undefined : names.reverse().join(',');
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** @throws RangeError */
function elementsOf(bytes: Buffer | undefined): Element[] {
  if (bytes === undefined) throw new RangeError('an element is missing');
  const elements: Element[] = [];
  for (let at = 0; at < bytes.length; ) {
    const first = bytes.readUInt8(at + 1);
    const isShort = first < 0x80;
    const start = at + 2 + (isShort ? 0 : first - 0x80);
    const end = start + (isShort ? first : bytes.readUIntBE(at + 2, first - 0x80));
    if (end > bytes.length) throw new RangeError('an element is longer than its parent');
    elements.push({ tag: bytes.readUInt8(at), content: bytes.subarray(start, end), whole: bytes.subarray(at, end) });
    at = end;
  }
  return elements;
}

function attributeText({ content }: Element): string {
  const [type, value] = elementsOf(content);
  if (type === undefined || value === undefined) throw new RangeError('an attribute has no value');
  const oid = oidText(type.content);
  const keyword = KEYWORDS.get(oid);
  const text = keyword === undefined ? undefined : stringOf(value);
  return `${keyword ?? oid}=${text === undefined ? `#${value.whole.toString('hex')}` : escapeValue(text)}`;
}

function oidText(bytes: Buffer): string {
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of bytes) {
    arc = (arc << 7n) | BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  // The first number contains two arcs.
  const [both = 0n, ...rest] = arcs;
  const first = both < 80n ? both / 40n : 2n;
  return [first, both - 40n * first, ...rest].join('.');
}

function stringOf({ tag, content }: Element): string | undefined {
  if (tag === UTF8_STRING) return content.toString('utf8');
  if (tag === BMP_STRING) return Buffer.from(content).swap16().toString('utf16le');
  return BYTE_STRINGS.includes(tag) ? content.toString('latin1') : undefined;
}

function escapeValue(text: string): string {
  const inner = text.replace(/[,=+<>#;"\\]/g, '\\$&').replaceAll('\0', '\\00');
  return inner.replace(/[ \r]+/g, (blanks, at: number) =>
    at === 0 || at + blanks.length === inner.length ? blanks.replace(/./gs, '\\$&') : blanks,
  );
}
