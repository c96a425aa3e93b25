import { applyBatch, EMPTY_IMAGE } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { differences, settingsOf } from '../../src/checkers/backup/settings.ts';

test.each([
  ['founding', 'recovery', 'id', 0],
  ['founding', '', 'id', 1],
  ['cluster', '', 'leader.drained.zones', 0],
  ['cluster', '', 'leader.preferred.zones', 1],
  ['group', 'recovery', 'id', 1],
] as const)(
  'backup settings: a restore without %s "%s" %s has %i differences',
  (resourceType, resourceName, name, count) => {
    const records = [{ record: { kind: 'config', value: { resourceType, resourceName, name, value: '1' } } }] as const;
    const { image } = applyBatch(EMPTY_IMAGE, { version: 1, records, timestampMs: 0 }, { offset: 1, epoch: 1 });
    expect(differences({ found: [], expected: settingsOf(image) })).toHaveLength(count);
  },
);
