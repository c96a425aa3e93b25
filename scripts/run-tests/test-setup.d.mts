/** Builds what tests of real processes start. */
export function setup(): Promise<void>;
