import { expect, test } from 'vitest';
import { emptyCoverage } from '../src/coverage.ts';
import { drawOptions } from '../src/options.ts';
import { Places } from '../src/places.ts';

const OPTIONS = { ...drawOptions(1, ['kill', 'pause']), uncleanEveryMs: 100, groups: 2 };

test('places: a kind of fault counts as met if it struck, an option if the coverage shows it', () => {
  const places = new Places(['kill', 'pause', 'wipe']);
  places.add(OPTIONS, ['kill'], emptyCoverage());
  places.add(OPTIONS, ['kill'], { ...emptyCoverage(), uncleanElections: 1, hungDials: 3 });
  const told = places.describe().split(', ');
  for (const each of [
    'kill 2/2',
    'pause 0/2',
    'wipe 0/0',
    'unclean elections 1/2',
    'two groups 2/2',
    'dials that hang 1/2',
  ])
    expect(told).toContain(each);
  expect(places.unvisited()).toEqual(expect.arrayContaining(['pause', 'wipe']));
  expect(places.unvisited()).not.toContain('kill');
});
