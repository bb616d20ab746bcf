/** Asks before something is lost. */
import { useRef } from 'preact/hooks';
import { Button } from '../../ui/controls/Button.tsx';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { assignmentTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly title: string;
  readonly warning: string;
  readonly action: string;
  /** Called once the dialog has closed and given the focus back. */
  readonly onAnswer: (isSure: boolean) => void;
}

export function Confirm({ lang, title, warning, action, onAnswer }: Props) {
  const text = assignmentTexts(lang);
  const isConfirmed = useRef(false);
  const answer = (isSure: boolean) => (event: { readonly currentTarget: HTMLElement }) => {
    isConfirmed.current = isSure;
    event.currentTarget.closest('dialog')?.close();
  };
  return (
    <Dialog title={title} close={text('close')} onClose={() => onAnswer(isConfirmed.current)}>
      <div>
        <p>{warning}</p>
      </div>
      <div class="button-row">
        <Button isPrimary onClick={answer(true)}>
          {action}
        </Button>
        <Button onClick={answer(false)}>{text('cancel')}</Button>
      </div>
    </Dialog>
  );
}
