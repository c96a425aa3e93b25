import { MalformedBytesError } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  APIS,
  type Api,
  decodeRequest,
  describeTopicPartitions,
  fetch,
  initProducerId,
  metadata,
  offsetCommit,
  offsetFetch,
  openRequest,
  syncGroup,
} from '../src/index.ts';
import { arbitraryMessage, type MessageVersion, messageVersions } from './support/arbitrary-messages.ts';
import { decodeFrame, EVERYTHING, encodeFrame, hexToBytes, nameOf } from './support/messages.ts';

/** A malformed request body in hex, with spaces between its fields. */
interface Hostile {
  readonly what: string;
  readonly api: Api;
  readonly version: number;
  readonly body: string;
  readonly message: string;
}

const TAGS_END = '00';

const BODIES: readonly Hostile[] = [
  {
    what: 'a null array where null is not allowed',
    api: metadata,
    version: 0,
    body: 'ffffffff',
    message: 'Metadata request version 0, at byte 4: Metadata request.topics is null',
  },
  {
    what: 'an array with a negative count',
    api: metadata,
    version: 1,
    body: 'fffffffe',
    message: 'topics has length -2',
  },
  {
    what: 'an array count above the number of bytes',
    api: metadata,
    version: 1,
    body: '7fffffff 0000',
    message: 'topics has 2147483647 elements, but only 2 bytes are left',
  },
  {
    what: 'an array count that the smallest size of its elements does not allow',
    api: metadata,
    version: 1,
    body: '00000002 0000 00',
    message: 'topics has 2 elements, but only 3 bytes are left',
  },
  {
    what: 'a compact array count above the number of bytes',
    api: metadata,
    version: 9,
    body: 'ffffffff0f 00 00 00 00',
    message: 'topics has 4294967294 elements, but only 4 bytes are left',
  },
  {
    what: 'a length that does not fit 32 bits',
    api: metadata,
    version: 9,
    body: 'ffffffff1f',
    message: 'which does not fit 32 bits',
  },
  {
    what: 'a varint that is too long',
    api: metadata,
    version: 9,
    body: 'ffffffffffff01',
    message: 'longer than 5 bytes',
  },
  {
    what: 'a null string where null is not allowed',
    api: metadata,
    version: 1,
    body: '00000001 ffff',
    message: 'topics.name is null',
  },
  {
    what: 'a string with a negative length',
    api: metadata,
    version: 1,
    body: '00000001 8000',
    message: 'topics.name has length -32768',
  },
  {
    what: 'a null compact string where null is not allowed',
    api: metadata,
    version: 9,
    body: `02 00 ${TAGS_END} 010101 00`,
    message: 'topics.name is null',
  },
  {
    what: 'a string longer than the frame',
    api: metadata,
    version: 1,
    body: '00000001 0005 61626364',
    message: '5 bytes are wanted at 6, 4 are left',
  },
  {
    what: 'a compact string above the limit',
    api: metadata,
    version: 9,
    body: `02 818002 ${'61'.repeat(32_768)} ${TAGS_END} 010101 ${TAGS_END}`,
    message: 'a string has 32768 bytes',
  },
  {
    what: 'a string that is not UTF-8',
    api: metadata,
    version: 1,
    body: '00000001 0002 c328',
    message: 'a string is not UTF-8',
  },
  {
    what: 'a string with half of a surrogate pair',
    api: metadata,
    version: 1,
    body: '00000001 0003 eda080',
    message: 'a string is not UTF-8',
  },
  {
    what: 'null bytes where null is not allowed',
    api: syncGroup,
    version: 0,
    body: '0000 00000000 0000 00000001 0000 ffffffff',
    message: 'assignments.assignment is null',
  },
  {
    what: 'a number beyond 53 bits',
    api: initProducerId,
    version: 3,
    body: `00 00000000 7fffffffffffffff 0000 ${TAGS_END}`,
    message: 'does not fit 53 bits',
  },
  {
    what: 'a nullable structure with an invalid first byte',
    api: describeTopicPartitions,
    version: 0,
    body: `01 000007d0 00 ${TAGS_END}`,
    message: 'cursor begins with 0 instead of 1 or -1',
  },
  {
    what: 'too many tagged fields',
    api: metadata,
    version: 9,
    body: `00 010000 ffff7f ${'0000'.repeat(1000)}`,
    message: 'a structure has 2097151 tagged fields',
  },
  {
    what: 'tags in descending order',
    api: metadata,
    version: 9,
    body: '00 010000 02 0500 0400',
    message: 'tag 4 follows tag 5',
  },
  {
    what: 'a duplicate tag',
    api: fetch,
    version: 12,
    body: `ffffffff 00000000 00000000 00000000 00 00000000 00000000 01 01 01 02 00 02 0261 00 02 0261`,
    message: 'tag 0 follows tag 0',
  },
  {
    what: 'a tagged field longer than the frame',
    api: metadata,
    version: 9,
    body: '00 010000 01 05 7f 0102',
    message: 'tag 5 has 127 bytes, but only 2 are left',
  },
  {
    what: 'a known tagged field whose size is wrong',
    api: fetch,
    version: 12,
    body: 'ffffffff 00000000 00000000 00000000 00 00000000 00000000 01 01 01 01 00 03 02 61 00',
    message: 'the value of tag 0 does not match its stated size',
  },
];

describe('malformed input: body', () => {
  for (const { what, api, version, body, message } of BODIES) {
    test(`${what} is rejected`, () => {
      const decode = (): unknown => decodeRequest(api, version, hexToBytes(body));
      expect(decode).toThrow(MalformedBytesError);
      expect(decode).toThrow(message);
    });
  }

  test('extra bytes at the end are ignored, since librdkafka sends one', () => {
    expect(decodeRequest(metadata, 1, hexToBytes('ffffffff 00')).topics).toBeNull();
  });

  test('unknown tagged fields are skipped', () => {
    const request = decodeRequest(metadata, 9, hexToBytes('00 010000 02 0703aabbcc 9b1100'));
    expect(request).toEqual({
      topics: null,
      allowAutoTopicCreation: true,
      includeClusterAuthorizedOperations: false,
      includeTopicAuthorizedOperations: false,
      wantsLeaderZones: false,
    });
  });
});

describe('malformed input: header', () => {
  const HEADERS: readonly (readonly [what: string, frame: string, message: string])[] = [
    ['a truncated header', '0003 0001 000000', '4 bytes are wanted at 4, 3 are left'],
    ['an empty frame', '', '2 bytes are wanted at 0, 0 are left'],
    ['a client id with a negative length', '0003 0001 00000001 fffe', 'the client id has the length -2'],
    ['a client id that is not UTF-8', '0003 0001 00000001 0001 ff', 'a string is not UTF-8'],
    ['too many tagged fields', `0012 0003 00000001 ffff ffffff7f ${'0000'.repeat(99)}`, 'tagged fields'],
  ];
  for (const [what, frame, message] of HEADERS) {
    test(`${what} is rejected`, () => {
      expect(() => openRequest(hexToBytes(frame), EVERYTHING)).toThrow(MalformedBytesError);
      expect(() => openRequest(hexToBytes(frame), EVERYTHING)).toThrow(message);
    });
  }

  test('a client id above the limit is cut between two characters', () => {
    const frame = hexToBytes(`0003 0001 00000001 0401 ${'61'.repeat(1023)} c3a9`);
    expect(openRequest(frame, EVERYTHING)).toMatchObject({ header: { clientId: 'a'.repeat(1023) } });
  });
});

describe('object budget', () => {
  const commit = {
    groupId: 'g',
    topics: [{ name: 't', partitions: Array.from({ length: 100 }, (_, index) => partition(index)) }],
  };

  function partition(index: number): object {
    return { partitionIndex: index, committedOffset: index, committedMetadata: null };
  }

  test('a message above the limit is rejected before its objects are created', () => {
    const message = { api: offsetCommit, direction: 'request', version: 2 } as const;
    const frame = encodeFrame(message, commit);
    expect(decodeFrame(message, frame, { objectsMax: 300 })).toBeDefined();
    expect(() => decodeFrame(message, frame, { objectsMax: 200 })).toThrow(MalformedBytesError);
    expect(() => decodeFrame(message, frame, { objectsMax: 200 })).toThrow('more objects than the limit allows');
  });

  test('elements that are plain numbers count', () => {
    const body = hexToBytes(`0000 00000001 0000 000003e8 ${'00000000'.repeat(1000)}`);
    expect(decodeRequest(offsetFetch, 1, body, { objectsMax: 1010 }).topics?.[0]?.partitionIndexes.length).toBe(1000);
    expect(() => decodeRequest(offsetFetch, 1, body, { objectsMax: 1000 })).toThrow('more objects');
  });
});

describe('truncated input', () => {
  const ONE = { numRuns: 1, seed: 20_261_128 };
  /**
   * Bytes within a record batch are all alike, so cutting a long frame at its first positions and its last one is
   * enough.
   */
  const ENDS_MAX = 600;

  /** Returns every outcome that is not a rejection with a MalformedBytesError. */
  function accepted(message: MessageVersion, frames: Iterable<Uint8Array>): unknown[] {
    const outcomes: unknown[] = [];
    for (const frame of frames) {
      try {
        outcomes.push(decodeFrame(message, frame));
      } catch (error) {
        if (!(error instanceof MalformedBytesError)) outcomes.push(error);
      }
    }
    return outcomes;
  }

  for (const message of messageVersions(APIS)) {
    const { direction } = message;
    test(`${nameOf(message)} is rejected when truncated at any position${direction === 'response' ? ' or followed by an extra byte' : ''}`, async () => {
      for (const value of await fc.sample(arbitraryMessage(message), ONE)) {
        const frame = encodeFrame(message, value);
        const ends = Array.from({ length: Math.min(frame.length, ENDS_MAX) }, (_, index) => index);
        const cutOff = [...ends, frame.length - 1].map((end) => frame.subarray(0, end));
        const longer = new Uint8Array(frame.length + 1);
        longer.set(frame);
        expect(accepted(message, direction === 'response' ? [...cutOff, longer] : cutOff)).toEqual([]);
      }
    });
  }
});
