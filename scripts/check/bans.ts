interface Ban {
  /** Tested against each line. The patterns are written so that they do not match their own source. */
  readonly pattern: RegExp;
  /** What to do instead. */
  readonly message: string;
  readonly files: RegExp;
}

const CODE = /\.(ts|tsx|mjs|js|proto)$/;
const SOURCES_AND_PAGES = /\.(ts|tsx|mjs|js|proto|md|json|ya?ml)$/;

/** Patterns that are not allowed in files. */
export const BANS: readonly Ban[] = [
  {
    pattern: /\b(TO[D]O|FIX[M]E|XX[X]|HAC[K])\b/,
    message: 'a leftover: do the work now, or remove the note',
    files: CODE,
  },
  { pattern: /@ts-(ignor[e]|expect-erro[r]|nochec[k])/, message: 'the compiler is right: fix the type', files: CODE },
  {
    pattern: /biome-ignor[e]-all/,
    message: 'put the exception at the line that needs it, with its reason',
    files: CODE,
  },
  {
    pattern: /biome-ignor[e] lint\/style\/noRestricted/,
    message: 'this rule has no exceptions: use a port',
    files:
      /^packages\/[^/]+\/(?!sim\/src\/command\/|sim-host\/src\/(test-(certificate|platform|tier)|ports\/(scheduler|sim-compression|sim-crypto))\.ts$)[^/]+\/src\//,
  },
  {
    pattern: /['"]@moldau\/client\/part[s]['"]/,
    message:
      'the built library would get its own copy of the inside of the client: use the public API of @moldau/client',
    files: /^packages\/libraries\/streams\/src\//,
  },
  {
    pattern: /\bTEST_TIE[R]\b(?!: )/,
    message: 'nothing counts what this leaves out: use NIGHTLY, sampled or sized of @moldau/sim-host/test-tier',
    files: /(^test-e2e|\/test)\/.*\.ts$/,
  },
  {
    // A single run, like `fc.sample`, only makes an example.
    pattern: /^(?!.*(fc\.sample|numRuns: 1,))(?=.*(fc\.assert|numRuns)).*\bseed: \d/,
    message: 'no run would try another seed: leave it out, or use propertySeed of @moldau/sim-host/test-tier',
    files: /(^test-e2e|\/test)\/.*\.ts$/,
  },
  { pattern: /oxlint-disabl[e]|eslint-disabl[e]/, message: 'await the promise, or add a handler', files: CODE },
  {
    pattern: /registry\.(npmj[s]|yarnpk[g])|https?:\/\/[\w.-]*(npm-registr[y]|artifactor[y]|verdacci[o]|npm-mirro[r])/i,
    message: 'contains a package registry: each machine configures its own',
    files: /./,
  },
  {
    pattern: /^\s*resolution: \{.*tarbal[l]:/,
    message: 'a lockfile with tarball addresses ties the project to one registry: install without tarball addresses',
    files: /pnpm-lock\.yaml$/,
  },
  {
    pattern: /^\s*\/\/\/\s*<referenc[e]/,
    message: 'bypasses the types of tsconfig.json: import them',
    files: CODE,
  },
  {
    pattern: /^\s*(export )?declar[e] /,
    message: 'declares a global of the platform: use a port, or the types of Node',
    files: /^packages\/[^/]+\/(?!host\/src\/wasm\.ts$)[^/]+\/src\/(?!gen\/).*\.ts$/,
  },
  {
    pattern: /\.(localeCompar[e]|toLocal[e]\w*)\b/,
    message: 'depends on the locale of the machine: compare with < and >, and format without a locale',
    files: /^packages\/[^/]+\/(?!(host|server|local-cluster|chaos|cli|bench)\/)[^/]+\/src\//,
  },
  {
    pattern:
      /\b(process|os)\.(platform|arch)\b|\b(platform|arch)\b.*\} (from 'node:(os|process)'|= process\b)|'(win32|darwin|Windows_NT)'/,
    message: 'asks for the operating system: add a fact to host/src/platform.ts, and use that',
    files:
      /^packages\/[^/]+\/(?!(bench|harness)\/|host\/src\/platform\.ts$|sim-host\/src\/test-platform\.ts$)[^/]+\/src\//,
  },
  {
    pattern: /(?<![\w.])\/tm[p]\//,
    message: 'a path that only some machines have: use os.tmpdir()',
    files: SOURCES_AND_PAGES,
  },
];

/** Limits on the number of lines, which the linter cannot check. */
export const LINES_MAX: readonly { readonly files: RegExp; readonly max: number; readonly why: string }[] = [
  {
    files: /^packages\/[^/]+\/[^/]+\/README\.md$/,
    max: 40,
    why: 'write purpose, invariants and entry file; the rest belongs in docs/',
  },
];
