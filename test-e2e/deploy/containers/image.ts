import path from 'node:path';
import process from 'node:process';
import { step } from '../../support/installed.ts';
import { docker } from './engine.ts';
import { ROOT } from './site.ts';

export const IMAGE = 'moldau-test';
const BASE = 'moldau-test-base';
const INSTALL_MS_MAX = 300_000;

/** Builds the image as docs/guide/containers.md does without a registry. */
export async function buildImage(): Promise<void> {
  const scripts = path.join(ROOT, 'deploy/image');
  await Promise.all([
    step(path.join(scripts, 'install-modules.sh'), [], {}, INSTALL_MS_MAX),
    step('sh', ['-c', `"$0" "$1" | docker import - ${BASE}`, path.join(scripts, 'make-base.sh'), process.execPath]),
  ]);
  // Debian's engine comes without buildx.
  await docker(['build', '--file=deploy/Dockerfile', `--build-arg=BASE=${BASE}`, `--tag=${IMAGE}`, '.'], {
    DOCKER_BUILDKIT: '0',
  });
}
