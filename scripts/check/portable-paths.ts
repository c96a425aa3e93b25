/** The rule of tidy that git can create every path of the checkout on macOS and Windows. */

/** A file or a symbolic link. */
export interface Entry {
  /** Path relative to the root, with forward slashes. */
  readonly file: string;
  readonly isLink: boolean;
}

/** By default git on Windows creates paths of 259 characters at most. This leaves about 110 for the checkout's folder. */
const PATH_CHARS_MAX = 150;
/** Names that Windows takes for a device, with any extension. */
const DEVICE = /^(aux|con|conin\$|conout\$|nul|prn|(com|lpt)[\d¹²³]) *(\.|$)/i;
/** Characters that Windows forbids in a name, or removes from its end. */
const FORBIDDEN = /[<>:"\\|?*\p{Cc}]|[. ]$/u;

/** Returns what is wrong with the paths of these entries and of their folders. */
export function checkPaths(entries: readonly Entry[]): { file: string; message: string }[] {
  const findings = entries
    .filter(({ isLink }) => isLink)
    .map(({ file }) => ({ file, message: 'a symbolic link, which git on Windows turns into a text file: use a copy' }));
  const spellings = new Map<string, string>();
  for (const file of new Set(entries.flatMap(withFolders))) {
    // macOS also takes the two encodings of an accented letter for the same.
    const folded = file.normalize().toLowerCase();
    const other = spellings.get(folded);
    spellings.set(folded, file);
    const why = other === undefined ? whyNotOnWindows(file) : `the same path as ${other} on macOS or Windows`;
    if (why !== undefined) findings.push({ file, message: `${why}: rename it` });
  }
  return findings;
}

function withFolders({ file }: Entry): string[] {
  return file.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'));
}

function whyNotOnWindows(file: string): string | undefined {
  const name = file.slice(file.lastIndexOf('/') + 1);
  if (DEVICE.test(name) || FORBIDDEN.test(name)) return 'Windows does not allow this name';
  if (file.length > PATH_CHARS_MAX) return `${file.length} characters, the limit for Windows is ${PATH_CHARS_MAX}`;
  return undefined;
}
