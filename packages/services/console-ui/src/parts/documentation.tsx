import { visible } from '../text/visible.ts';

/** The description of a config or a setting. Words between backticks are shown as code. */
export function Documentation({ text }: { readonly text: string }) {
  return (
    <>
      {visible(text)
        .split('`')
        .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
    </>
  );
}
