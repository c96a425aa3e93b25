import { announce } from '../parts/toasts.tsx';

/** Copies a text to the clipboard. @throws Error if the browser does not allow it */
export async function copy(what: string, text: string): Promise<void> {
  if (!isSecureContext)
    throw new Error('The browser allows copying only on pages with HTTPS. Select the text, or download it.');
  await navigator.clipboard.writeText(text);
  announce(`Copied ${what}.`);
}

/** Saves data as a file. Its media type keeps the browser from showing it as a page. */
export function download(name: string, data: string | Uint8Array<ArrayBuffer>): void {
  const href = URL.createObjectURL(new Blob([data], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  // Free the data only later, because the browser starts the download asynchronously.
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
