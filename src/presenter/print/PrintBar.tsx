/** The controls above a deck that is laid out for printing. */
import { useEffect, useState } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { printTexts } from '../demo/print-texts.ts';
// Imported as strings, because a normal style sheet import would load with every deck before its first slide.
import stillStyles from '../demo/still.css?inline';
import { numberSlides } from '../talk/place-slides.ts';
import { hasAnswer } from '../talk/reveals.ts';
import { addQuestionPage } from './print-pages.ts';
import styles from './print-view.css?inline';

/** The slides to print, in the deck's order. */
const printedSlides = () =>
  [...document.querySelectorAll<HTMLElement>('.slide[data-place="page"]')].sort(
    (a, b) => Number(a.style.order) - Number(b.style.order),
  );

/**
 * Splits the questions, replaces the demos with stills and numbers the pages. Returns the titles of the demos that
 * cannot be played.
 */
async function addStills(lang: Lang): Promise<readonly string[]> {
  const failed: string[] = [];
  await Promise.all(printedSlides().filter(hasAnswer).map(addQuestionPage));
  for (const slide of printedSlides()) {
    if (!slide.querySelector('.demo-titles, [data-own="demo"]')) continue;
    const { replaceWithStills } = await importWithRetry(() => import('../demo/still-slides.tsx'));
    await replaceWithStills(slide, lang).catch(() => failed.push(slide.dataset.title ?? ''));
  }
  numberSlides(printedSlides().map(({ id, dataset }) => ({ id, title: dataset.title ?? '' })));
  return failed;
}

export function PrintBar() {
  const lang = useLang();
  const text = printTexts(lang);
  const [hasNotes, setNotes] = useState(false);
  const [failed, setFailed] = useState<readonly string[]>();
  useEffect(() => {
    document.documentElement.dataset.print = hasNotes ? 'notes' : 'slides';
  }, [hasNotes]);
  useEffect(() => void addStills(lang).then(setFailed), []);
  const problems = failed?.map((title) => text('failed', { title })).join(' ');
  return (
    <div class="print-bar not-content" data-failed={problems || undefined}>
      <style>{styles + stillStyles}</style>
      <button type="button" class="button button-primary" disabled={!failed} onClick={() => print()}>
        {text('print')}
      </button>
      <label>
        <input type="checkbox" checked={hasNotes} onChange={() => setNotes(!hasNotes)} /> {text('notes')}
      </label>
      <span role="status">{failed ? problems || text('hint') : text('preparing')}</span>
    </div>
  );
}
