/** A button that removes an assignment and the work on it, after confirmation. */
import { useState } from 'preact/hooks';
import type { Lang } from '../../../../i18n/language.ts';
import { Confirm } from '../../../ui/controls/Confirm.tsx';
import { assignmentTexts } from '../texts.ts';

interface Props {
  readonly lang: Lang;
  readonly title: string;
  readonly onRemove: () => void;
}

export function RemoveButton({ lang, title, onRemove }: Props) {
  const text = assignmentTexts(lang);
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button type="button" class="button-link" onClick={() => setAsking(true)}>
        {text('remove')}
      </button>
      {isAsking && (
        <Confirm
          text={text}
          title={text('removeTitle')}
          warning={text('removeWarning', { title })}
          action={text('removeNow')}
          onAnswer={(isSure) => (isSure ? onRemove() : setAsking(false))}
        />
      )}
    </>
  );
}
