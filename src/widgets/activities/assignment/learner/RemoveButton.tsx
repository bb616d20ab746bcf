/** A button that removes an assignment and the work on it, after confirmation. */
import { useState } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { Confirm } from '../../../ui/controls/Confirm.tsx';
import { assignmentTexts } from '../texts.ts';

interface Props {
  readonly lang: Lang;
  readonly title: string;
  readonly onRemove: () => void;
}

export function RemoveButton({ lang, title, onRemove }: Props) {
  const text = assignmentTexts(lang);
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
