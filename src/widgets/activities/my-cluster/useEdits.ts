/** Tells whether a text box has been edited since its text was last analysed. */
import type { RefObject } from 'preact';
import { useRef, useState } from 'preact/hooks';

interface Edits {
  readonly isChanged: boolean;
  /** Call it after each edit. */
  compare(): void;
  /** Marks the current text as analysed. */
  settle(): void;
}

export function useEdits(box: RefObject<HTMLTextAreaElement>): Edits {
  const analysed = useRef('');
  const [isChanged, setChanged] = useState(false);
  const currentText = () => box.current?.value ?? '';
  return {
    isChanged,
    compare: () => setChanged(currentText() !== analysed.current),
    settle() {
      analysed.current = currentText();
      setChanged(false);
    },
  };
}
