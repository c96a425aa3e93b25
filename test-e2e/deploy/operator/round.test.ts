import { expect, test, vi } from 'vitest';
import { Cluster } from '../../../deploy/chart/operator/cluster.mts';
import { Kubernetes } from '../../../deploy/chart/operator/kubernetes.mts';
import { runRound } from '../../../deploy/chart/operator/round.mts';

test('operator round: the status does not stay settled when a StatefulSet is missing', async () => {
  const metadata = { name: 'moldau-status', uid: 'u', resourceVersion: '1', creationTimestamp: '' };
  const status = { metadata, data: { phase: 'Settled' } };
  const api = new Kubernetes({ NAME: 'moldau' });
  vi.spyOn(api, 'get').mockResolvedValue(undefined).mockResolvedValueOnce(status);
  vi.spyOn(api, 'list').mockResolvedValue([]);
  const patch = vi.spyOn(api, 'patch').mockResolvedValue(status);
  const silent = (): never => {
    throw new Error('no answer');
  };
  const message = 'the StatefulSet moldau-controller of this chart is missing: apply the chart again';
  await expect(runRound(api, new Cluster({ connect: silent, command: silent }))).rejects.toThrow(message);
  expect(patch.mock.calls).toMatchObject([['configmaps', 'moldau-status', { data: { phase: 'Waiting', message } }]]);
});
