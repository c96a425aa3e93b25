type Action = (name: string) => Promise<void>;

/**
 * Causes a fault on all nodes at once, does the work, and reverts the fault wherever it was caused. It does so also
 * after an error or Ctrl-C, because the cluster may be the user's.
 */
export async function whileEach(
  names: readonly string[],
  { cause, revert }: { readonly cause: Action; readonly revert: Action },
  work: () => Promise<void>,
): Promise<void> {
  const outcomes = await Promise.allSettled(names.map(cause));
  try {
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
    await work();
  } finally {
    await Promise.all(names.filter((_, index) => outcomes[index]?.status === 'fulfilled').map(revert));
  }
}
