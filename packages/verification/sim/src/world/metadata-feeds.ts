import type { NodeId } from '@moldau/base';
import { ControllerService, type FollowMetadataRequest } from '@moldau/proto';
import type { Tap, TappedStream } from './tapped-rpc.ts';

/**
 * The streams that bring committed metadata to the brokers. They use connections of their own, so one can stall while
 * the broker's heartbeats and calls go on. The broker then acts on old metadata, and appears healthy.
 */
export class MetadataFeeds {
  /** The stream that each broker opened last. */
  readonly #streams = new Map<NodeId, TappedStream>();
  readonly #late = new Set<NodeId>();
  readonly tap: Tap = {
    sent: (path, message, stream) => {
      if (!isFollowing(path, message)) return;
      this.#streams.set(message.nodeId, stream);
      if (this.#late.has(message.nodeId)) stream.pause();
    },
  };

  /** Whether the metadata of some broker is held back now. */
  get isAnyLate(): boolean {
    return this.#late.size > 0;
  }

  /**
   * Stops this broker's metadata streams, including those that it opens later. Returns the function that resumes them.
   */
  holdBack(brokerId: NodeId): () => void {
    this.#late.add(brokerId);
    this.#streams.get(brokerId)?.pause();
    return () => {
      this.#late.delete(brokerId);
      this.#streams.get(brokerId)?.resume();
    };
  }
}

/** The path determines the message type. */
function isFollowing(path: string, _message: unknown): _message is FollowMetadataRequest {
  return path === ControllerService.followMetadata.path;
}
