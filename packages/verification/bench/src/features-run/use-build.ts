/**
 * For `node --import`. The files of this folder then get Moldau's libraries from the build in the variable `BENCH_BUILD`,
 * as a user's program gets them from its installation.
 */

import { registerHooks } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

const FOLDER = new URL('.', import.meta.url).href;
const build = process.env['BENCH_BUILD'];
if (build === undefined) throw new Error('BENCH_BUILD must name the folder of a build');

registerHooks({
  resolve(specifier, context, next) {
    const [, library] = /^@moldau\/(client|streams)$/.exec(specifier) ?? [];
    if (library === undefined || !context.parentURL?.startsWith(FOLDER)) return next(specifier, context);
    return next(pathToFileURL(path.join(build, 'lib', `${library}.js`)).href, context);
  },
});
