/** The SASL mechanisms, by their names in SaslHandshake. */
export const SASL_MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const;

export type SaslMechanism = (typeof SASL_MECHANISMS)[number];

/** The hash of each SCRAM mechanism. */
export const SCRAM_HASHES = { 'SCRAM-SHA-256': 'sha-256', 'SCRAM-SHA-512': 'sha-512' } as const;
