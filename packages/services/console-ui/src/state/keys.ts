import { useLayoutEffect, useRef } from 'preact/hooks';

/**
 * Handles keyboard shortcuts. It calls `actionOf` for each key that is pressed anywhere on the page. If that returns an
 * action, the action runs, and the key does nothing else.
 */
export function useKeys(actionOf: (event: KeyboardEvent) => (() => void) | undefined): void {
  const newest = useRef(actionOf);
  newest.current = actionOf;
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent): void => {
      const action = event.isComposing ? undefined : newest.current(event);
      if (action === undefined) return;
      event.preventDefault();
      action();
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, []);
}

/** Returns the pressed key, unless it is typed into a field, or belongs to a shortcut of the browser. */
export function plainKey({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): string | undefined {
  const isTyped = target instanceof Element && target.matches('input, textarea, select');
  return isTyped || ctrlKey || metaKey || altKey ? undefined : key;
}
