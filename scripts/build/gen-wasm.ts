// Assembles each file NAME.wat of `host` into gen/NAME.ts. That is a module of TypeScript, so bundles need no further file.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import wabt from 'wabt';

const HOST = join(import.meta.dirname, '../../packages/foundation/host/src');

const assembler = await wabt();
for (const source of readdirSync(HOST).filter((file) => file.endsWith('.wat'))) {
  const module = assembler.parseWat(source, readFileSync(join(HOST, source), 'utf8'));
  module.validate();
  const base64 = Buffer.from(module.toBinary({}).buffer).toString('base64');
  const name = basename(source, '.wat');
  const constant = `${name.toUpperCase().replaceAll('-', '_')}_BASE64`;
  writeFileSync(
    join(HOST, `gen/${name}.ts`),
    `// Generated from ${source} by \`npm run gen\`. Do not edit.\nexport const ${constant}: string =\n  '${base64}';\n`,
  );
}
