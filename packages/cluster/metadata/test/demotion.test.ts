import { describe, expect, test } from 'vitest';
import {
  applyBatch,
  changePartition,
  decodeBatch,
  decodeSnapshot,
  diffImages,
  type ElectionKind,
  EMPTY_IMAGE,
  encodeSnapshot,
  type PartitionState,
} from '../src/index.ts';
import { apply, minimumOf, partitionState, record } from './fixtures.ts';

/** A batch of level 18 that demotes broker 1. */
const STORED = '0801121e2a1c080110012a160801120869742068616e67731880f89a89aa3420d00f1880f89a89aa34';
/** The same for its link to broker 2. */
const STORED_LINK = '080112212a1f080110012a190804120869742068616e67731880f89a89aa3420d00f2a01021880f89a89aa34';
const DEMOTION = { part: 'disk', evidence: 'it hangs', peerIds: [], sinceMs: 1_798_000_000_000, delayMs: 2000 };

describe('demotion', () => {
  const before = apply(EMPTY_IMAGE, record.register(1));
  const batch = decodeBatch(Buffer.from(STORED, 'hex'));
  const { image } = applyBatch(before, batch, { offset: before.offset + 1, epoch: before.epoch });

  test('it is read from the log, and outlasts a snapshot', () => {
    expect(image.brokers.get(1)?.demotion).toEqual(DEMOTION);
    expect(decodeSnapshot(encodeSnapshot(image)).brokers.get(1)?.demotion).toEqual(DEMOTION);
  });

  test('one for a link is read with its other end', () => {
    const ofLink = decodeBatch(Buffer.from(STORED_LINK, 'hex'));
    const after = applyBatch(before, ofLink, { offset: before.offset + 1, epoch: before.epoch }).image;
    const { brokers } = decodeSnapshot(encodeSnapshot(after));
    expect(brokers.get(1)?.demotion).toEqual({ ...DEMOTION, part: 'link', peerIds: [2] });
  });

  test('a node that continues from a snapshot notices its end', () => {
    const reinstated = apply(image, record.state(image, 1, false));
    expect(diffImages(image, reinstated).brokers).toHaveLength(1);
  });

  test('a restart of the broker ends it', () => {
    expect(apply(image, record.register(1)).brokers.get(1)?.demotion).toBeUndefined();
  });

  test.each<[string, Partial<PartitionState>, ElectionKind, number]>([
    ['a healthy member of the ISR replaces the leader', { leader: 1, isr: [1, 3] }, 'when-needed', 3],
    ['so does one of the ELR, if the ISR has none', { leader: 1, isr: [1], elr: [2] }, 'when-needed', 2],
    ['no other replica does', { leader: 1, isr: [1], elr: [] }, 'when-needed', 1],
    ['the preferred replica is passed over', { leader: 2, isr: [1, 2, 3] }, 'preferred', 2],
  ])('with broker 1 demoted, %s', (_, fields, election, leader) => {
    const state = partitionState('T', 0, [1, 2, 3], fields);
    const context = {
      ...minimumOf(2),
      isActive: () => true,
      isExpected: () => false,
      lostPeersOf: () => [],
      rankOf: () => 0,
      isDemoted: (id: number) => id === 1,
    };
    expect(changePartition(state, { election }, context)?.leader ?? state.leader).toBe(leader);
  });
});
