/** The button that ends a part, after asking. */
import { useState } from 'preact/hooks';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** What is still open, and what submitting means. */
  readonly summary: string;
  readonly isReady: boolean;
  readonly onSubmit: () => void;
}

export function Submit({ lang, summary, isReady, onSubmit }: Props) {
  const text = examTexts(lang);
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <button
        type="button"
        class={isReady ? 'button button-primary' : 'button'}
        onClick={() => setAsking(true)}
      >
        {text('submit')}
      </button>
      {isAsking ? (
        <Dialog title={text('submitTitle')} close={text('close')} onClose={() => setAsking(false)}>
          <div>
            <p>{summary}</p>
          </div>
          <div>
            <p class="button-row">
              <button type="button" class="button button-primary" onClick={onSubmit}>
                {text('submitNow')}
              </button>
              <button
                type="button"
                class="button"
                onClick={(event) => event.currentTarget.closest('dialog')?.close()}
              >
                {text('keepWorking')}
              </button>
            </p>
          </div>
        </Dialog>
      ) : null}
    </>
  );
}
