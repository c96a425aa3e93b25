import { deeplyStringifiable } from '@moldau/base';
import { stringifyJson } from '@moldau/http';
import { expect, test } from 'vitest';
import { toJson } from '../src/output/json.ts';

test("JSON output: commands and routes write the offsets of the client's results as numbers", () => {
  const result = deeplyStringifiable({ end: 1n, starts: [2n], parts: [{ offset: 3n }] });
  for (const write of [toJson, stringifyJson])
    expect(write(result)).toBe('{"end":1,"starts":[2],"parts":[{"offset":3}]}');
});
