/** A confirmation dialog for destructive actions. */
import { useRef } from 'preact/hooks';
import { Dialog } from '../frame/Dialog.tsx';
import { Button } from './Button.tsx';

interface Props {
  readonly text: (key: 'close' | 'cancel') => string;
  readonly title: string;
  readonly warning: string;
  readonly action: string;
  /** Called once the dialog has closed and given the focus back. */
  readonly onAnswer: (isSure: boolean) => void;
}

export function Confirm({ text, title, warning, action, onAnswer }: Props) {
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
