/** Whom quotas apply to: a user, a client id, both, or an IP address. `null` is the default for all without their own. */
export interface QuotaEntity {
  readonly user?: string | null | undefined;
  readonly clientId?: string | null | undefined;
  readonly ip?: string | null | undefined;
}

/** Names of the quotas. The last one is for IP addresses only, the others for users and client ids only. */
export const QUOTA_NAMES = [
  'producer_byte_rate',
  'consumer_byte_rate',
  'request_percentage',
  'controller_mutation_rate',
  'connection_creation_rate',
] as const;

export type QuotaName = (typeof QUOTA_NAMES)[number];

/** The quotas of one entity. They hold for each broker. */
export interface QuotaDescription {
  readonly entity: QuotaEntity;
  readonly values: Readonly<Partial<Record<QuotaName, number>>>;
}

export interface QuotaAlteration {
  readonly entity: QuotaEntity;
  /** `null` removes a quota. Those that are not named stay. */
  readonly values: Readonly<Partial<Record<QuotaName, number | null>>>;
  /** The values on which the change was planned; null for none. If a changed quota has another, the call fails with CONFLICT. */
  readonly expectedValues?: Readonly<Partial<Record<QuotaName, number | null>>> | undefined;
}
