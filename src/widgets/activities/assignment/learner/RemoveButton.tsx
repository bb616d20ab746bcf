/** A button that removes an assignment and the work on it, after confirmation. */
import { useState } from 'preact/hooks';
import { Confirm } from '../../../ui/controls/Confirm.tsx';
import { useLang } from '../../../ui/frame/lang.ts';
import { assignmentTexts } from '../texts.ts';

interface Props {
  readonly title: string;
  readonly onRemove: () => void;
}

export function RemoveButton({ title, onRemove }: Props) {
  const text = assignmentTexts(useLang());
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <button type="button" class="button-link" onClick={() => setConfirming(true)}>
        {text('remove')}
      </button>
      {isConfirming && (
        <Confirm
          text={text}
          title={text('removeTitle')}
          warning={text('removeWarning', { title })}
          action={text('removeNow')}
          onAnswer={(isConfirmed) => (isConfirmed ? onRemove() : setConfirming(false))}
        />
      )}
    </>
  );
}
