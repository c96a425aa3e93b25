/** The calls about positions, which are the offsets of groups and the states of queues. All throw MoldauError. */
import type { RpcChannel } from '@moldau/base';
import type { Client } from '@moldau/client';
import {
  askMetadata,
  commonCoverage,
  listEverywhere,
  type PlainSource,
  partsOf,
  positionsByKafka,
} from '@moldau/client/parts';
import type { GroupKind } from '@moldau/metadata';
import {
  ClaimPositionsRequest,
  type Coverage,
  DescribePositionsRequest,
  DescribePositionsResponse,
  MirrorGroupsApiService,
} from '@moldau/proto';
import type { Call, Clusters } from './call.ts';

type Limits = Parameters<RpcChannel['call']>[2];
type Question = Partial<Omit<DescribePositionsRequest, 'page'>>;

/** Returns the answers of all brokers of the source. */
export async function sourcePositions(
  { source }: Clusters,
  question: Question,
  call: Call,
): Promise<DescribePositionsResponse[] | PlainSource> {
  let plain: PlainSource | undefined;
  const answers = await describeAll(source, question, call, async (channel, request, limits) => {
    const answer = await positionsByKafka(channel, request, limits);
    if (typeof answer !== 'string') return answer;
    plain = answer;
    return DescribePositionsResponse.create({});
  });
  return plain ?? answers;
}

/** Returns the answers of all brokers of the target. */
export function targetPositions(
  { target }: Pick<Clusters, 'target'>,
  question: Question,
  call: Call,
): Promise<DescribePositionsResponse[]> {
  return describeAll(target, question, call, (channel, request, limits) =>
    channel.call(MirrorGroupsApiService.describePositions, request, limits),
  );
}

export async function claimPositions(target: Client, claim: Partial<ClaimPositionsRequest>, call: Call): Promise<void> {
  const request = ClaimPositionsRequest.create(claim);
  await askAll(target, request.ofQueues ? 'queues' : 'groups', call, (channel, limits) =>
    channel.call(MirrorGroupsApiService.claimPositions, request, limits),
  );
}

function describeAll(
  client: Client,
  question: Question,
  call: Call,
  ask: (channel: RpcChannel, request: DescribePositionsRequest, limits: Limits) => Promise<DescribePositionsResponse>,
): Promise<DescribePositionsResponse[]> {
  return askAll(client, question.ofQueues ? 'queues' : 'groups', call, async (channel, limits) => {
    let all = await ask(channel, DescribePositionsRequest.create(question), limits);
    while (all.nextPage !== '') {
      const next = await ask(channel, DescribePositionsRequest.create({ ...question, page: all.nextPage }), limits);
      const coverage = commonCoverage({ before: all.coverage, after: next.coverage });
      all = { ...next, coverage, states: [...all.states, ...next.states] };
    }
    return all;
  });
}

async function askAll<Response extends { readonly errorCode: number; readonly coverage: Coverage | undefined }>(
  client: Client,
  kind: GroupKind,
  call: Call,
  ask: (channel: RpcChannel, limits: Limits) => Promise<Response>,
): Promise<Response[]> {
  const parts = partsOf(client);
  const { answers } = await listEverywhere(parts, kind, ask, {
    ...call,
    metadataOf: (topics) =>
      askMetadata(parts, { topics: topics === 'all' ? [] : topics, brokersOnly: topics.length === 0 }, call),
    onPartial: (error) => {
      throw error;
    },
  });
  return answers.map(({ response }) => response);
}
