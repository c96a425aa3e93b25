import type { UnaryMethod } from '@moldau/base';
import { ApiService, type MetadataRequest, type MetadataResponse } from '@moldau/proto';

export interface DescribedMetadata extends MetadataResponse {
  /** The broker has not listed its reassignments. */
  readonly reassignmentsUnknown?: true;
  readonly lacksTransactions?: true;
}

/**
 * Metadata request that also returns ongoing reassignments. Moldau's brokers include them in every metadata response. A
 * Kafka cluster needs a further request, which would be too much for each refresh of the leaders.
 */
export const describedMetadata: UnaryMethod<MetadataRequest, DescribedMetadata> = { ...ApiService.metadata };

/** The same, but fails if the broker does not list reassignments. {@link describedMetadata} then leaves them out. */
export const movingMetadata: UnaryMethod<MetadataRequest, MetadataResponse> = { ...ApiService.metadata };

/** Metadata request that also returns the `restoreId`. Kafka's protocol needs a further request for it. */
export const clusterMetadata: UnaryMethod<MetadataRequest, DescribedMetadata> = { ...ApiService.metadata };
