import { expect, test, vi } from 'vitest';
import { EMPTY_IMAGE, MetadataStore, partitionsWithoutBroker } from '../src/index.ts';
import { apply, contents, MemoryStore, partitionState, record, step } from './fixtures.ts';

const partitions = Array.from({ length: 2_100 }, (_, index) => record.partition(partitionState('id', index, [1, 2])));
const before = apply(EMPTY_IMAGE, record.topic('id', 't'), ...partitions);
// The number of entries stays the same.
const { image, delta } = step(
  before,
  ...partitionsWithoutBroker(before, 1, () => true).map(
    (value) => ({ record: { kind: 'partitionChange', value } }) as const,
  ),
);

test.each<[string, (store: MetadataStore) => Promise<void>]>([
  ['save', (store) => store.save([delta], image)],
  ['replace', (store) => store.replace(image)],
])('metadata store: a crash within a large %s leaves the old image, the new one, or none', async (_name, change) => {
  for (const [writesDone, expected] of [before, EMPTY_IMAGE, EMPTY_IMAGE, image].entries()) {
    const memory = new MemoryStore();
    const foreign = { key: '~directories', value: Uint8Array.of(1) };
    await memory.write([foreign]);
    const store = new MetadataStore(memory);
    await store.replace(before);
    const write = memory.write.bind(memory);
    const lastWrite = memory.writes + writesDone;
    const crash = vi.spyOn(memory, 'write').mockImplementation(async (changes) => {
      if (memory.writes < lastWrite) await write(changes);
    });
    await change(store);
    crash.mockRestore();

    const { writes } = memory;
    expect(contents(await new MetadataStore(memory).read())).toEqual(contents(expected));
    expect(memory.writes).toBe(writes);
    const restarted = new MetadataStore(memory);
    expect(contents(await restarted.load())).toEqual(contents(expected));
    expect(await memory.get(foreign.key)).toEqual(foreign.value);
  }
});

test('metadata store: a new partition is synced, and a failover is not', async () => {
  const memory = new MemoryStore();
  const store = new MetadataStore(memory);
  const write = vi.spyOn(memory, 'write');
  await store.replace(before);
  expect(write).toHaveBeenLastCalledWith(expect.anything(), { sync: true });
  await store.save([delta], image);
  expect(write).toHaveBeenLastCalledWith(expect.anything(), { sync: false });
  const grown = step(image, record.partition(partitionState('id', partitions.length, [2])));
  await store.save([grown.delta], grown.image);
  expect(write).toHaveBeenLastCalledWith(expect.anything(), { sync: true });
});
