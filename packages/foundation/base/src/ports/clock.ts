/** Time as the process sees it. */
export interface Clock {
  /** Monotonic milliseconds since an arbitrary origin, with a fraction. All deadlines and leases use it. */
  nowMs(): number;
  /** Unix time in whole milliseconds. It may jump: use it only for record timestamps and for display. */
  wallMs(): number;
}
