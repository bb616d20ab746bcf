/** The controls above a deck that is laid out for printing. */
import { useEffect, useState } from 'preact/hooks';
import type { Texts } from '../widgets/ui/frame/texts.ts';
import './print-view.css';
import type { PresenterText } from './texts.ts';

export function PrintBar({ text }: { readonly text: Texts<PresenterText> }) {
  const [hasNotes, setNotes] = useState(false);
  useEffect(() => {
    document.documentElement.dataset.print = hasNotes ? 'notes' : 'slides';
  }, [hasNotes]);
  return (
    <div class="print-bar not-content">
      <button type="button" class="button button-primary" onClick={() => print()}>
        {text('print.now')}
      </button>
      <label>
        <input type="checkbox" checked={hasNotes} onChange={() => setNotes(!hasNotes)} />{' '}
        {text('print.notes')}
      </label>
      <span>{text('print.hint')}</span>
    </div>
  );
}
