/**
 * Holds the files dropped on the results page. Reads them in order and looks up their assignments among those saved
 * in this browser. Nothing is persisted, so it asks before hand-ins are removed.
 */
import { useEffect, useRef, useState } from 'preact/hooks';
import { EMPTY_INBOX, type Inbox, withFile, withPinnedAssignment } from '#course/assignment/inbox.ts';
import type { DroppedFile } from '#course/assignment/received.ts';
import { useConfirm } from '../../ui/controls/useConfirm.tsx';
import { onAddressChange, partInAddress } from '../../ui/frame/address.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useLeaveWarning } from '../../ui/frame/useLeaveWarning.ts';
import { resultsTexts } from './texts.ts';

const loadReader = () => importWithRetry(() => import('./read-files.ts'));

function linkedId(): string | undefined {
  const part = partInAddress('results');
  return part.kind === 'fields' ? part.fields.assignment : undefined;
}

export function useInbox() {
  const [inbox, setInbox] = useState<Inbox>(EMPTY_INBOX);
  const [unread, setUnread] = useState(0);
  const text = resultsTexts(useLang());
  const { askFirst, dialog } = useConfirm();
  const latest = useRef(inbox);
  latest.current = inbox;
  const queue = useRef(Promise.resolve());

  useEffect(() => {
    const followLink = async () => {
      const chosenId = linkedId();
      if (chosenId === undefined) return;
      const { withOwnAssignments } = await loadReader();
      setInbox((before) => withOwnAssignments({ ...before, chosenId }));
    };
    let followed = linkedId();
    void followLink();
    // A link to a heading keeps the assignment in the URL, but must not undo the trainer's selection.
    return onAddressChange(() => {
      if (linkedId() !== followed) void followLink();
      followed = linkedId();
    });
  }, []);

  useLeaveWarning(inbox.handIns.length > 0);

  const read = async (files: readonly File[]) => {
    const { readFile, withOwnAssignments } = await loadReader();
    const dropped: [string, DroppedFile][] = [];
    for (const file of files) dropped.push([file.name, await readFile(file)]);
    setInbox((before) => {
      const filled = dropped.reduce(
        (updatedInbox, [name, file]) => withFile(updatedInbox, name, file),
        before,
      );
      return withPinnedAssignment(withOwnAssignments(filled));
    });
  };

  const add = (files: readonly File[]) => {
    setUnread((count) => count + files.length);
    queue.current = queue.current
      .then(() => read(files))
      .catch(reportError)
      .then(() => setUnread((count) => count - files.length));
  };
  const change = (edit: (before: Inbox) => Inbox, onChanged?: () => void) => {
    const count = latest.current.handIns.length - edit(latest.current).handIns.length;
    const question = count > 0 && {
      title: text.plural('removal.title', count),
      warning: text('removal.warning'),
      action: text('column.remove'),
    };
    askFirst(question, () => {
      setInbox(edit);
      onChanged?.();
    });
  };
  return { inbox, change, unread, add, dialog };
}
