import type { World } from './world.ts';

/** A violated guarantee of the whole cluster that cannot be attributed to a single step. */
export class GuaranteeViolation extends Error {
  override readonly name = 'GuaranteeViolation';
  readonly check: string;

  constructor(check: string, message: string) {
    super(`${check}: ${message}`);
    this.check = check;
  }
}

/** Runs until there is no complaint. After each event, only the first one is computed. @throws GuaranteeViolation */
export async function runUntilContent(
  world: World,
  timeoutMs: number,
  complain: () => Iterable<string>,
): Promise<void> {
  const isContent = (): boolean => {
    const [first] = complain();
    return first === undefined;
  };
  if (!(await world.runUntil(isContent, timeoutMs)))
    throw new GuaranteeViolation('liveness', [...complain()].join('; '));
}
