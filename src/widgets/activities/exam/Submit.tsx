/** The button that submits an exam part after confirmation. */
import { useState } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** The confirmation text: the unfinished items and the consequences of submitting. */
  readonly summary: string;
  readonly isReady: boolean;
  readonly onSubmit: () => void;
}

export function Submit({ lang, summary, isReady, onSubmit }: Props) {
  const text = examTexts(lang);
  const [isConfirming, setConfirming] = useState(false);
  return (
    <>
      <Button isPrimary={isReady} onClick={() => setConfirming(true)}>
        {text('submit')}
      </Button>
      {isConfirming ? (
        <Dialog title={text('submitTitle')} close={text('close')} onClose={() => setConfirming(false)}>
          <div>
            <p>{summary}</p>
          </div>
          <div>
            <p class="button-row">
              <Button isPrimary onClick={onSubmit}>
                {text('submitNow')}
              </Button>
              <Button onClick={(event) => event.currentTarget.closest('dialog')?.close()}>
                {text('keepWorking')}
              </Button>
            </p>
          </div>
        </Dialog>
      ) : null}
    </>
  );
}
