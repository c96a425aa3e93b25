import path from 'node:path';

/** A block of code, which stays as it is, or a link or picture whose target is a file of the checkout. */
const CODE_OR_LINK = /^```.*?^```|(!?)\[([^[\]]*)\]\(([^)#:]+)(?:#[^)]*)?\)/gms;

/**
 * Returns a page as the README of a packed file. Other files of the checkout are not in the package, so a link to one
 * becomes its text with the path, and a picture is left out.
 */
export function packedReadme(file: string, page: string): string {
  const text = page.replaceAll(CODE_OR_LINK, (code: string, picture?: string, label?: string, target?: string) => {
    if (target === undefined) return code;
    return picture === '!' ? '' : `${label} (\`${path.posix.join(file, '..', target)}\`)`;
  });
  return `${text}\nThis page is \`${file}\` of Moldau's repository. The paths in parentheses are other files there.\n`;
}
