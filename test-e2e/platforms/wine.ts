/** Wine 10 from Debian 13, which runs from a folder. Wine 8 of Debian 12 cannot start Node. */
import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { installDebian13 } from '../support/debian.ts';
import { required, step } from '../support/installed.ts';

/** Enough for programs without windows or sound. */
const PACKAGES = ['wine64', 'libwine', 'libc6', 'libgcc-s1', 'libunwind8', 'liblzma5', 'libz-mingw-w64', 'patchelf'];
const BINARIES = 'usr/lib/wine';
/** Wine loads a library from its own folder only if this mark follows the DOS header. */
const BUILTIN_MARK = 'Wine builtin DLL'.padEnd(32, '\0');
const DOS_HEADER_BYTES = 64;

/** Downloads Wine, once. Returns the folder with `wine64` and `wineserver`. */
export async function installWine(): Promise<string> {
  return path.join(required(await installDebian13('wine', PACKAGES, relocate)), BINARIES);
}

async function relocate(root: string): Promise<void> {
  // Wine needs a newer C library than Debian 12 has. It starts itself again, so the binaries must name that library.
  const libraries = path.join(root, 'usr/lib/x86_64-linux-gnu');
  const loader = path.join(libraries, 'ld-linux-x86-64.so.2');
  const patchelf = ['--library-path', libraries, path.join(root, 'usr/bin/patchelf')];
  const changes = ['--set-interpreter', loader, '--force-rpath', '--set-rpath', libraries];
  for (const name of ['wine64', 'wineserver64'])
    await step(loader, [...patchelf, ...changes, path.join(root, BINARIES, name)]);

  // Debian's script names an absolute path, and its server looks for the code pages in share/wine/wine.
  rmSync(path.join(root, BINARIES, 'wineserver'));
  symlinkSync('wineserver64', path.join(root, BINARIES, 'wineserver'));
  symlinkSync('.', path.join(root, 'usr/share/wine/wine'));

  // The package's install script would add this library.
  const zlib = readFileSync(path.join(root, 'usr/x86_64-w64-mingw32/lib/zlib1.dll'));
  zlib.write(BUILTIN_MARK, DOS_HEADER_BYTES);
  writeFileSync(path.join(libraries, 'wine/x86_64-windows/zlib1.dll'), zlib);
}
