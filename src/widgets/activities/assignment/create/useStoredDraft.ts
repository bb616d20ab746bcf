/** Keeps the assignment draft in browser storage, so that it survives a reload and stays in sync with other tabs. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
  assignmentDraftFile,
  type Draft,
  EMPTY_DRAFT,
  isEmptyDraft,
  parseDraft,
} from '#course/assignment/draft.ts';
import { onStorageChange } from '../../../ui/browser/web-storage.ts';
import { readStored, removeStored, storeOrReport } from '../../../ui/frame/unsaved.ts';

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
      const text = readStored(KEY);
      const stored = text === undefined ? EMPTY_DRAFT : parseDraft(text);
      latest.current = stored ?? EMPTY_DRAFT;
      setState({ draft: latest.current, isLoaded: true, isDamaged: !stored });
    };
    read();
    return onStorageChange(KEY, read);
  }, []);
  return {
    draft,
    isLoaded,
    isDamaged,
    /** Returns the latest draft, for async code whose `draft` may be stale. */
    current: () => latest.current,
    save: (next: Draft) => {
      latest.current = next;
      if (isEmptyDraft(next)) removeStored(KEY);
      else
        storeOrReport(KEY, JSON.stringify(next), assignmentDraftFile.name, () =>
          assignmentDraftFile.write(next),
        );
      setState({ draft: next, isLoaded: true, isDamaged: false });
    },
  };
}
