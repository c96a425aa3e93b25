import { type ComponentChildren, Fragment } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { useAddress } from '../state/navigation.ts';
import { Store, useStore } from '../state/store.ts';

/** Returns a dialog, given the function that closes it. */
export type DialogMaker = (close: () => void) => ComponentChildren;

/** Each dialog lies above the one before it. */
const opened = new Store<readonly { readonly id: number; readonly make: DialogMaker }[]>([]);
let lastId = 0;

/** Opens a dialog that belongs to the page. So it stays, and shows its outcome, when the row of its button is gone. */
export function openDialog(make: DialogMaker): void {
  opened.set([...opened.value, { id: ++lastId, make }]);
}

/** Shows the open dialogs. They end when the page's address changes. */
export function OpenDialogs() {
  useLayoutEffect(() => () => opened.set([]), [useAddress()]);
  return (
    <>
      {useStore(opened).map(({ id, make }) => (
        <Fragment key={id}>{make(() => opened.set(opened.value.filter((each) => each.id !== id)))}</Fragment>
      ))}
    </>
  );
}
