/** The draft in this browser. It survives a reload and follows other tabs. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Draft, EMPTY_DRAFT, parseDraft } from '../../../../course/assignment/draft.ts';
import { onRememberedElsewhere, remembered } from '../../../ui/browser/browser-memory.ts';
import { storeOrReport } from '../../../ui/frame/unsaved.ts';

const KEY = 'quorate.presenter.assignment-draft';

export function useStoredDraft() {
  const [{ draft, isLoaded, isDamaged }, setState] = useState({
    draft: EMPTY_DRAFT,
    isLoaded: false,
    isDamaged: false,
  });
  const latest = useRef(draft);
  useLayoutEffect(() => {
    const read = () => {
      const text = remembered(KEY);
      const stored = text === null ? EMPTY_DRAFT : parseDraft(text);
      latest.current = stored ?? EMPTY_DRAFT;
      setState({ draft: latest.current, isLoaded: true, isDamaged: !stored });
    };
    read();
    return onRememberedElsewhere(KEY, read);
  }, []);
  return {
    draft,
    isLoaded,
    isDamaged,
    /** For code that has waited for a download since the last render. */
    current: () => latest.current,
    save: (next: Draft) => {
      latest.current = next;
      storeOrReport(KEY, JSON.stringify(next));
      setState({ draft: next, isLoaded: true, isDamaged: false });
    },
  };
}
