/** The controls above a deck that is laid out for printing. */
import { useEffect, useState } from 'preact/hooks';
import type { Lang } from '../i18n/language.ts';
import { useModule } from '../widgets/ui/frame/useModule.ts';
// Imported as a string, because a normal style sheet import would load with every deck before its first slide.
import styles from './print-view.css?inline';
import type { SlideInfo } from './slides.ts';
import { presenterTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly slides: readonly SlideInfo[];
}

export function PrintBar({ lang, slides }: Props) {
  const text = presenterTexts(lang);
  const DemoScripts = useModule(() => import('./demo/DemoScripts.tsx'), true)?.DemoScripts;
  const [hasNotes, setNotes] = useState(false);
  useEffect(() => {
    document.documentElement.dataset.print = hasNotes ? 'notes' : 'slides';
  }, [hasNotes]);
  if (!DemoScripts) return null;
  return (
    <DemoScripts lang={lang} slides={slides}>
      <style>{styles}</style>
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
    </DemoScripts>
  );
}
