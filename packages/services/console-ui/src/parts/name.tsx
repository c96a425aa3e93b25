import { visible } from '../text/visible.ts';

/**
 * Shows a name that users chose, as a link if `href` is given. A right-to-left name does not reorder the text around
 * it.
 */
export function Name({ children, href }: { readonly children: string; readonly href?: string | undefined }) {
  const text = children === '' ? '""' : visible(children);
  const name = (
    <bdi class="name" title={text}>
      {text}
    </bdi>
  );
  return href === undefined ? name : <a href={href}>{name}</a>;
}
