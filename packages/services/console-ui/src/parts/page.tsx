import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { visible } from '../text/visible.ts';

export interface PageFrameProps {
  readonly title: string;
  /** The link to the list that this page belongs to, such as Topics for one topic. */
  readonly parent?: { readonly label: string; readonly href: string };
  readonly badges?: ComponentChildren;
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
}

let titleShown: string | undefined;

/**
 * The heading of a page, and its content. After a navigation the heading gets the focus, so that a screen reader says
 * where the user is. There are two exceptions: after a switch between tabs the focus stays on the tabs, and on the
 * first page of a visit it stays at the top.
 */
export function Page({ title, parent, badges, actions, children }: PageFrameProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const whole = [visible(title), parent?.label, 'Moldau'].filter(Boolean).join(' · ');
  useLayoutEffect(() => {
    document.title = whole;
    const tab = whole === titleShown ? document.querySelector<HTMLElement>('.tabs [aria-current]') : null;
    if (tab === null) scrollTo(0, 0);
    if (titleShown !== undefined) (tab ?? heading.current)?.focus({ preventScroll: true });
    titleShown = whole;
  }, [whole]);
  return (
    <>
      <div class="page-head">
        <div>
          {parent && (
            <nav class="crumbs" aria-label="Breadcrumb">
              <a href={parent.href}>{parent.label}</a> <span aria-hidden="true">/</span>
            </nav>
          )}
          <div class="row">
            <h1 ref={heading} tabIndex={-1}>
              <bdi>{visible(title)}</bdi>
            </h1>
            {badges}
          </div>
        </div>
        <div class="row">{actions}</div>
      </div>
      {children}
    </>
  );
}
