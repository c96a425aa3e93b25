/** Configs that follow from something else: the declaration of a queue, or the `key.index` of a topic. */
import { ConfigChange } from '@moldau/proto';

/** The value that a config must have. */
export interface Requirement extends ConfigChange {
  /** Whether a higher number is right too. */
  readonly isMinimum: boolean;
}

export function requirements(
  resourceType: 'group' | 'topic',
  resourceName: string,
  values: Readonly<Record<string, string | number | { readonly min: number } | undefined>>,
): Requirement[] {
  return Object.entries(values).flatMap(([name, given]) => {
    if (given === undefined) return [];
    const isMinimum = typeof given === 'object';
    const value = String(isMinimum ? given.min : given);
    return { ...ConfigChange.create({ resourceType, resourceName, name, value }), isMinimum };
  });
}

export function isUnmet({ value, isMinimum }: Requirement, actual: string): boolean {
  return isMinimum ? Number(actual) < Number(value) : actual !== value;
}

type ConfigName = Pick<ConfigChange, 'resourceType' | 'resourceName' | 'name'>;

export function isSameConfig(left: ConfigName, right: ConfigName): boolean {
  return (['resourceType', 'resourceName', 'name'] as const).every((field) => left[field] === right[field]);
}
