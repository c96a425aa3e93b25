import { assert } from '@moldau/base';
import type { Api } from '../definition/api.ts';
import { parseVersions } from '../definition/versions.ts';

/** Versions of one API, both ends included, as listed by ApiVersions. */
export interface ApiVersionRange {
  readonly apiKey: number;
  readonly minVersion: number;
  readonly maxVersion: number;
}

/** The APIs that a broker serves. Other APIs are neither advertised nor decoded. */
export class ApiTable {
  readonly #apis = new Map<number, Api>();
  /** The entries of an ApiVersions response, by ascending key. */
  readonly advertised: readonly ApiVersionRange[];

  constructor(apis: readonly Api[]) {
    for (const api of apis) {
      assert(!this.#apis.has(api.key), 'an API must not be listed twice', { key: api.key });
      this.#apis.set(api.key, api);
    }
    this.advertised = apis.map(advertisedVersions).sort((left, right) => left.apiKey - right.apiKey);
  }

  find(apiKey: number): Api | undefined {
    return this.#apis.get(apiKey);
  }
}

function advertisedVersions({ key, versions, advertisedFrom }: Api): ApiVersionRange {
  const { min, max } = parseVersions(versions);
  return { apiKey: key, minVersion: advertisedFrom ?? min, maxVersion: max };
}
