/** The body of an exercise slide: the task, its duration, and a QR code and link to the exercise. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { QrCode } from '#widgets/ui/drawings/QrCode.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { publicAddress } from '#widgets/ui/frame/public-address.ts';
import { readableUrl } from '../audience/audience-address.ts';
import type { SlideOf } from './deck.ts';
import { exercisePath } from './exercise-path.ts';
import { TextBody, type TextOptions } from './TextBody.tsx';
import { deckTexts } from './texts.ts';

/**
 * The longest URL that is shown as a QR code. At this length, one square of the code is about four pixels wide in a
 * 720p stream.
 */
const SCANNABLE_LENGTH = 1000;

export const isScannable = (url: string) => url.length <= SCANNABLE_LENGTH;

/** The page whose URL is short enough to type. A drill's case number or a custom exercise's file is entered there. */
function typedPage({ exercise }: SlideOf<'exercise'>): string {
  if (exercise.kind === 'lab') return exercise.page;
  return exercise.kind === 'drill' ? 'drills' : 'exercise';
}

/** Re-renders the component when another window changes the stored public URL. */
function useStorageChanges(): void {
  const [, setCount] = useState(0);
  useEffect(() => {
    const count = () => setCount((before) => before + 1);
    addEventListener('storage', count);
    return () => removeEventListener('storage', count);
  }, []);
}

interface Props extends TextOptions {
  readonly slide: SlideOf<'exercise'>;
}

export function ExerciseBody({ slide, ...options }: Props) {
  const lang = useLang();
  const text = deckTexts(lang);
  const { exercise } = slide;
  useStorageChanges();
  const url = publicAddress(useMemo(() => exercisePath(lang, exercise), [exercise]));
  const typed = readableUrl(publicAddress(pagePath(lang, typedPage(slide))));
  return (
    <div class="own-exercise">
      <p class="own-now">
        <b>{text('kind.exercise')}</b>
        {slide.seconds > 0
          ? ` · ${text('exercise.minutes', { minutes: Math.ceil(slide.seconds / 60) })}`
          : null}
      </p>
      <TextBody source={slide.body} {...options} />
      <div class="own-code">
        {isScannable(url) ? (
          <QrCode address={url} label={text('exercise.code')} />
        ) : (
          <p>{text('exercise.tooLong')}</p>
        )}
      </div>
      <p class="own-address">
        <a href={url} target="_blank" rel="noopener">
          {typed}
        </a>
        {exercise.kind === 'drill' ? (
          <span>{text('exercise.enterCase', { number: exercise.case })}</span>
        ) : null}
        {exercise.kind === 'own' ? <span>{text('exercise.openFile')}</span> : null}
      </p>
    </div>
  );
}
