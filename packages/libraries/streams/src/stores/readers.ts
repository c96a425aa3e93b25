import type { Codec } from '@moldau/client';
import type { StateEntry, StoreReader } from '../task/task.ts';
import type { Encoder } from '../topology/topic.ts';
import type { StoreSpec } from '../topology/topology.ts';
import { unstamp } from './layout.ts';

/** Describes a store whose keys are the bytes of the codec, and whose values are stamped. */
export function keyValueSpec<K, V>(
  name: string,
  codecs: { readonly key: Codec<K> & Pick<Encoder<K>, 'partitionKey'>; readonly value: Codec<V> },
  {
    layout = 'key-value',
    isOrdered = false,
  }: { readonly layout?: string | undefined; readonly isOrdered?: boolean } = {},
): StoreSpec {
  const decode = (key: Uint8Array, value: Uint8Array): StateEntry => ({
    key: codecs.key.decode(key),
    ...unstamp(value, (bytes) => codecs.value.decode(bytes)),
  });
  const reader: StoreReader = {
    keyCodec: codecs.key,
    read(store, { key }, countMax) {
      const value = store.get(key);
      return value === undefined || countMax < 1 ? [] : [decode(key, value)];
    },
    decode,
  };
  return { name, layout, isOrdered, reader };
}
