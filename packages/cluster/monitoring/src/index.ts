export { GroupLag, type MeasuredLag } from './lag/group-lag.ts';
export { lagSamples, partitionLagSamples } from './lag/lag-metrics.ts';
export { EXPIRING_SHARE, NO_RECORD, TIME_UNKNOWN } from './lag/lag-protocol.ts';
export { BrokerProblems } from './problems/broker-problems.ts';
export { BrokerReports } from './reports/broker-reports.ts';
export { BrokerSeries } from './series/broker-series.ts';
export { CountsByName } from './series/counts-by-name.ts';
export { ReportRates } from './series/report-rates.ts';
export { BrokerTimeline } from './timeline/broker-timeline.ts';
