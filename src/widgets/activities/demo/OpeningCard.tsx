/** The card with which the demo opens: what will happen and how long it takes. The first step's cluster is below it. */
import { Play, Unplug } from 'lucide-preact';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withFocusOnPlay } from './controls.ts';
import { chaptersOf, partOf, type ShownStep } from './outline.ts';
import { demoTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** The steps that will be shown. */
  readonly steps: readonly ShownStep[];
  /** Absent on a slide, where the speaker sets the pace. `onPlay` may get the index of a later step to begin with. */
  readonly player?: { readonly lengthMs: number; readonly onPlay: (from?: number) => void } | undefined;
}

export function OpeningCard({ lang, steps, player }: Props) {
  const text = demoTexts(lang);
  const part = partOf(steps);
  const powerCut = steps.find(({ id }) => id === 'plug');
  const chapters = chaptersOf(steps).map(({ title }) => title);
  const minutes = Math.max(1, Math.round((player?.lengthMs ?? 0) / 60_000));
  return (
    <div class="demo-opening">
      {player ? null : <p class="demo-progress">{text('title')}</p>}
      <p class="demo-opening-title">{text(`opening.${part}.title`)}</p>
      <p>{text(`opening.${part}.goal`, { chapters: chapters.join(', ') })}</p>
      {player ? (
        <div class="demo-opening-start">
          <Button isPrimary onClick={withFocusOnPlay(player.onPlay)}>
            <Play />
            {text('opening.play')}
          </Button>
          {powerCut ? (
            <Button onClick={withFocusOnPlay(() => player.onPlay(powerCut.index))}>
              <Unplug />
              {text('opening.skip')}
            </Button>
          ) : null}
          <p>
            <b>{text.plural('opening.length', minutes)}</b> {text('opening.simulated')}
          </p>
        </div>
      ) : null}
    </div>
  );
}
