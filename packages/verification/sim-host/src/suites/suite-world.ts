/** Environment of one test in a suite: a real or a simulated process. Each test gets a new one. */
export interface SuiteWorld {
  /** Runs the test. A simulated world runs its events meanwhile. */
  run<T>(body: () => Promise<T>): Promise<T>;
  /** Removes everything that the world created. */
  end(): Promise<void>;
}

/** Runs one test in a new world. */
export async function within<World extends SuiteWorld>(
  make: () => Promise<World>,
  body: (world: World) => Promise<void>,
): Promise<void> {
  const world = await make();
  try {
    await world.run(() => body(world));
  } finally {
    await world.end();
  }
}
