import { expect, test } from 'vitest';
import { HEAP_PERCENTS, heapsOfRoles, shareBytes } from '../src/heap-shares.ts';

const MIB = 1024 * 1024;
type Role = keyof typeof HEAP_PERCENTS;

test.each<Role[]>([['broker'], ['controller'], ['broker', 'controller']])(
  'heap shares: those of a node leave room in its heap (%s %s)',
  (...roles) => {
    for (const limitBytes of [32, 128, 256, 1024, 2048].map((size) => size * MIB)) {
      const heaps = heapsOfRoles(limitBytes, new Set(roles));
      const shares = roles.flatMap((role) =>
        Object.values(HEAP_PERCENTS[role]).map((each) => shareBytes(heaps[role], each)),
      );
      expect(shares.reduce((sum, bytes) => sum + bytes)).toBeLessThan(limitBytes - Math.min(64 * MIB, limitBytes / 2));
    }
  },
);

// The sizes are those of docs/reference/limits.md, with names of about 40 characters.
test.each([
  ['broker', 1024, HEAP_PERCENTS.broker.offsets, (128 * MIB) / 0.9],
  ['broker', 1024, HEAP_PERCENTS.broker.lags, (200_000 / 3) * 700],
  ['broker', 1024, HEAP_PERCENTS.broker.groups, 20_000 * 2_600],
  ['broker', 1024, HEAP_PERCENTS.broker['transactional ids'], 100_000 * 780],
  ['broker', 1024, HEAP_PERCENTS.broker['share states'], 100_000 * 1_200],
  ['broker', 1024, HEAP_PERCENTS.broker['delayed jobs'], 256 * MIB],
  ['broker', 1024, HEAP_PERCENTS.broker['topics and partitions'], 100_000 * 500],
  ['broker', 1024, HEAP_PERCENTS.broker.configs, 50_000 * 700],
  ['broker', 4096, HEAP_PERCENTS.broker.replicas, 100_000 * 6_000],
  ['controller', 256, HEAP_PERCENTS.controller['topics and partitions'], 100_000 * 1_000],
  ['controller', 256, HEAP_PERCENTS.controller.configs, 50_000 * 700],
] as const)(
  'heap shares: a %s with %i MiB has in %i percent the %i bytes of a stated limit',
  (role, size, percent, bytes) => {
    expect(shareBytes(heapsOfRoles(size * MIB, new Set([role]))[role], percent)).toBeGreaterThanOrEqual(bytes);
  },
);
