/** The button that submits an exam part after confirmation. */
import { useState } from 'preact/hooks';
import { Button } from '../../ui/controls/Button.tsx';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { examTexts } from './texts.ts';

interface Props {
  /** The confirmation text: the unfinished items and the consequences of submitting. */
  readonly summary: string;
  readonly isReady: boolean;
  readonly onSubmit: () => void;
}

export function Submit({ summary, isReady, onSubmit }: Props) {
  const text = examTexts(useLang());
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <Button isPrimary={isReady} onClick={() => setConfirming(true)}>
        {text('submit')}
      </Button>
      {isConfirming ? (
        <Confirm
          text={(key) => text(key === 'cancel' ? 'keepWorking' : key)}
          title={text('submitTitle')}
          warning={summary}
          action={text('submitNow')}
          onAnswer={(isSure) => {
            setConfirming(false);
            if (isSure) onSubmit();
          }}
        />
      ) : null}
    </>
  );
}
