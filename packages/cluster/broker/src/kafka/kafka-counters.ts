import { counter, errorCodeFromNumber, gauge, type MetricSample } from '@moldau/base';
import { Durations } from '../requests/durations.ts';

/** The quantiles of Kafka's histograms, as its exporter writes them. */
const QUANTILES: readonly string[] = ['0.50', '0.75', '0.95', '0.98', '0.99', '0.999'];

/** Counters of one API. */
class RequestCounters {
  requests = 0;
  readonly responses = new Durations();
  /** Number of responses by error code, without 0. */
  readonly errors = new Map<number, number>();
}

/** Counters of the Kafka API: plain fields, incremented on the hot path and read when metrics are scraped. */
export class KafkaCounters {
  connections = 0;
  connectionsAccepted = 0;
  /** Connections closed on arrival because of a limit. */
  connectionsRefused = 0;
  /** Connections closed because of malformed, late or unread bytes. */
  connectionsCut = 0;
  bytesIn = 0;
  bytesOut = 0;
  /** Connections that had to wait because of `max.connection.creation.rate`. */
  connectionsThrottled = 0;
  /** Connections whose reading is paused until some of their requests have finished. */
  connectionsMuted = 0;
  /** Logins that a connection has renewed, and connections that were closed because they had not. */
  sessionsRenewed = 0;
  sessionsExpired = 0;
  /** Unanswered requests, and the bytes that they hold. */
  requestsInFlight = 0;
  bytesInFlight = 0;
  /** By API name; bounded by the number of supported APIs. */
  readonly #requests = new Map<string, RequestCounters>();

  request(api: string): void {
    this.#of(api).requests++;
  }

  response(api: string, ms: number): void {
    this.#of(api).responses.observe(ms);
  }

  error(api: string, code: number): void {
    const { errors } = this.#of(api);
    errors.set(code, (errors.get(code) ?? 0) + 1);
  }

  *samples(nowMs: number): Iterable<MetricSample> {
    const server = 'kafka_server_socket_server';
    yield gauge(`${server}_connection_count`, 'Connections of Kafka clients', this.connections);
    yield gauge(
      `${server}_metrics_connection_count`,
      'Connections of Kafka clients, under the name in Strimzi',
      this.connections,
    );
    yield counter(`${server}_connection_creation_total`, 'Accepted connections', this.connectionsAccepted);
    yield counter(
      `${server}_connection_refused_total`,
      'Connections refused because of a limit',
      this.connectionsRefused,
    );
    yield counter(
      `${server}_connection_cut_total`,
      'Connections closed because of malformed, late or unread bytes',
      this.connectionsCut,
    );
    yield counter(`${server}_incoming_byte_total`, 'Bytes received from Kafka clients', this.bytesIn);
    yield counter(`${server}_outgoing_byte_total`, 'Bytes sent to Kafka clients', this.bytesOut);
    yield counter(
      `${server}_connection_throttled_total`,
      'Connections delayed by the rate limit',
      this.connectionsThrottled,
    );
    yield gauge(`${server}_connection_muted_count`, 'Connections whose reading is paused', this.connectionsMuted);
    yield counter(`${server}_successful_reauthentication_total`, 'Renewed logins', this.sessionsRenewed);
    yield counter(
      `${server}_expired_connections_killed_total`,
      'Connections closed because their login had expired',
      this.sessionsExpired,
    );
    yield gauge('moldau_kafka_requests_in_flight', 'Unanswered requests', this.requestsInFlight);
    yield gauge('moldau_kafka_bytes_in_flight', 'Bytes of unanswered requests and their responses', this.bytesInFlight);
    for (const [request, of] of this.#requests) yield* requestSamples(request, of, nowMs);
  }

  #of(api: string): RequestCounters {
    let of = this.#requests.get(api);
    if (of === undefined) {
      of = new RequestCounters();
      this.#requests.set(api, of);
    }
    return of;
  }
}

function* requestSamples(request: string, of: RequestCounters, nowMs: number): Iterable<MetricSample> {
  const metrics = 'kafka_network_requestmetrics';
  const labels = { request };
  yield counter(`${metrics}_requests_total`, 'Requests from Kafka clients', of.requests, labels);
  yield counter(`${metrics}_responses_total`, 'Answered requests', of.responses.count, labels);
  const help = 'Total time from the last byte of a request to its response, including waits that the client asked for';
  yield counter(`${metrics}_totaltime_seconds_total`, help, of.responses.sumMs / 1000, labels);
  yield* of.responses.samples({ protocol: 'kafka', request });
  // Dashboards tell the fetches of consumers from those of followers, which use gRPC here.
  const timed = { request: request === 'Fetch' ? 'FetchConsumer' : request };
  for (const quantile of QUANTILES) {
    const ms = of.responses.recentQuantileMs(Number(quantile), nowMs);
    yield gauge(`${metrics}_totaltimems`, 'Quantiles of the total time of recent requests, in ms', ms, {
      ...timed,
      quantile,
    });
  }
  yield counter(`${metrics}_totaltimems_count`, 'Requests whose time was measured', of.responses.count, timed);
  for (const [code, value] of of.errors) {
    const error = errorCodeFromNumber(code);
    yield counter(`${metrics}_errors_total`, 'Error codes in responses', value, { ...labels, error });
  }
}
