/**
 * Vitest runs this before each test file of real processes. A worker runs many files, and loads the product only once.
 * This undoes what the last file has stubbed, and makes the modules that support tests load again, with their hooks.
 */
import { vi } from 'vitest';

vi.unstubAllEnvs();
vi.unstubAllGlobals();
vi.restoreAllMocks();
vi.useRealTimers();
vi.resetModules();
