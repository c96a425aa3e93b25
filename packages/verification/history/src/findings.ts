/** One violated guarantee. */
export interface Finding<Kind extends string> {
  readonly kind: Kind;
  readonly message: string;
}

/** Maximum number of reported violations. A lost partition would otherwise fill the terminal. */
const REPORTED_MAX = 20;

/** Counts the violations of each kind, and keeps the first ones. */
export class Findings<Kind extends string> {
  readonly violations: Finding<Kind>[] = [];
  readonly counts: Record<Kind, number>;

  /** `none` contains every kind with 0. */
  constructor(none: Readonly<Record<Kind, number>>) {
    this.counts = { ...none };
  }

  add(kind: Kind, message: string): void {
    this.counts[kind]++;
    if (this.violations.length < REPORTED_MAX) this.violations.push({ kind, message });
  }
}
