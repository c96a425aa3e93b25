/**
 * The state of the form that produces a record. It outlives the page, so that edits survive Back. The same inputs are
 * written once, however often Produce is pressed, until the user asks for another copy.
 */
import { ApiError, call } from '../api/request.ts';
import type { RecordPlace } from '../api/search-query.ts';
import { session, viewerOf } from '../state/session.ts';
import { Store, useStore } from '../state/store.ts';
import { hexOf } from './bytes.ts';
import { type RecordDraft, requestOf } from './record-draft.ts';

/** The most forms whose state is kept. A draft may have megabytes. */
const FORMS_MAX = 16;
/** The codes of the rejections after which the record may be in the topic. */
const UNSETTLED: readonly unknown[] = [undefined, 'OUTCOME_UNKNOWN', 'IDEMPOTENCY_KEY_IN_USE', 'INTERNAL_ERROR'];

/** A request that has written its record, or may have. */
interface Attempt {
  /** The draft as JSON. */
  readonly inputs: string;
  readonly key: string;
  readonly written?: RecordPlace;
}

interface Kept {
  readonly edited?: RecordDraft;
  readonly attempt?: Attempt | undefined;
}

const forms = new Store<ReadonlyMap<string, Kept>>(new Map());

let viewer = viewerOf(session.value);
session.subscribe((current) => {
  if (viewerOf(current) !== viewer) forms.set(new Map());
  viewer = viewerOf(current);
});

export interface Producing {
  readonly draft: RecordDraft;
  /** The attempt to write the present inputs. */
  readonly attempt: Attempt | undefined;
  edit(change: (draft: RecordDraft) => Partial<RecordDraft>): void;
  /** Writes the record, unless it is written. @throws Error */
  produce(): Promise<void>;
  /** Writes the record, even if it is written. @throws Error */
  produceCopy(): Promise<void>;
}

/** @param id tells the forms of one topic apart */
export function useProduce(
  { topic, id }: { readonly topic: string; readonly id: string },
  first: RecordDraft,
): Producing {
  const name = `${topic} ${id}`;
  const { edited: draft = first, attempt: last } = useStore(forms).get(name) ?? {};
  const inputs = JSON.stringify(draft);
  const attempt = last?.inputs === inputs ? last : undefined;
  const owner = viewer;
  const keep = (changes: Kept): void => {
    if (viewer !== owner) return;
    const others = [...forms.value].filter(([each]) => each !== name).slice(1 - FORMS_MAX);
    forms.set(new Map([...others, [name, { ...forms.value.get(name), ...changes }]]));
  };
  const write = async (earlier: Attempt | undefined): Promise<void> => {
    const { path, text } = requestOf(topic, draft);
    // `randomUUID` exists only with HTTPS and on loopback.
    const made = earlier ?? { inputs, key: hexOf(crypto.getRandomValues(new Uint8Array(16))) };
    const headers = { 'idempotency-key': made.key, ...(earlier && { 'idempotency-repeated': 'true' }) };
    keep({ edited: draft, attempt: made });
    try {
      keep({ attempt: { ...made, written: await call<RecordPlace>(path, { method: 'POST', text, headers }) } });
    } catch (error) {
      if (earlier === undefined && error instanceof ApiError && !UNSETTLED.includes(error.code))
        keep({ attempt: undefined });
      throw error;
    }
  };
  return {
    draft,
    attempt,
    edit(change) {
      const current = forms.value.get(name)?.edited ?? first;
      keep({ edited: { ...current, ...change(current) } });
    },
    produce: () => (attempt?.written === undefined ? write(attempt) : Promise.resolve()),
    produceCopy: () => write(undefined),
  };
}
