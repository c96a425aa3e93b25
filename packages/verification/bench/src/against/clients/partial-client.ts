import {
  type FillLoad,
  type Latencies,
  type LatencyLoad,
  type LoadClient,
  NoSuchLoadError,
  type ProduceLoad,
  type ReadLoad,
  type Window,
} from './load-client.ts';

/** Base of a client that has only some of the loads. It refuses the others. */
export abstract class PartialClient implements LoadClient {
  abstract produce(load: ProduceLoad, window: Window): Promise<void>;
  abstract measureLatency(load: LatencyLoad, window: Window): Promise<Latencies>;
  abstract deleteTopics(): Promise<void>;

  async pids(): Promise<number[]> {
    return [];
  }

  fill(_load: FillLoad): Promise<void> {
    return refuse();
  }

  read(_load: ReadLoad, _readers: number, _window: Window): Promise<void> {
    return refuse();
  }

  validatesBatches(): Promise<boolean> {
    return refuse();
  }

  addPartitions(): Promise<void> {
    return refuse();
  }

  createTopicMs(): Promise<number> {
    return refuse();
  }

  untilInSync(): Promise<void> {
    return refuse();
  }
}

function refuse(): Promise<never> {
  return Promise.reject(new NoSuchLoadError());
}
