// drop-npx.mjs LIB makes all hints say `moldau` in place of `npx moldau`. The image has the command on its PATH, and may lack npx.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';

const [, , lib = ''] = process.argv;
for (const name of readdirSync(lib, { recursive: true, encoding: 'utf8' }).filter((each) => each.endsWith('.js'))) {
  const file = join(lib, name);
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('npx moldau', 'moldau'));
}
