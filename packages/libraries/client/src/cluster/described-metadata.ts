import type { UnaryMethod } from '@moldau/base';
import { ApiService, type MetadataRequest, type MetadataResponse } from '@moldau/proto';

/**
 * Metadata request that also returns ongoing reassignments. Moldau's brokers include them in every metadata response. A
 * Kafka cluster needs a further request, which would be too much for each refresh of the leaders.
 */
export const describedMetadata: UnaryMethod<MetadataRequest, MetadataResponse> = { ...ApiService.metadata };

/** The same, but fails if the client may not list reassignments. {@link describedMetadata} then leaves them out. */
export const movingMetadata: UnaryMethod<MetadataRequest, MetadataResponse> = { ...ApiService.metadata };

/** Metadata request that also returns the `restoreId`. Kafka's protocol needs a further request for it. */
export const clusterMetadata: UnaryMethod<MetadataRequest, MetadataResponse> = { ...ApiService.metadata };
