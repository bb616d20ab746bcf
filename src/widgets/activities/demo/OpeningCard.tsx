/** The card with which the demo opens: what will happen, with what, and how long it takes. */
import { Play } from 'lucide-preact';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { focusPlayButton } from './controls.ts';
import { OpeningPicture } from './OpeningPicture.tsx';
import { chaptersOf, type ShownStep } from './outline.ts';
import { demoTexts } from './texts.ts';

const CAST = ['nodes', 'qdevice', 'guests'] as const;

/** The steps that end a part of the demo with a title and goal of its own. */
const ENDINGS = ['qdevice', 'migrate-restart', 'measure', 'tidy'] as const;

interface Props {
  readonly lang: Lang;
  /** The steps that will be shown. */
  readonly steps: readonly ShownStep[];
  /** Absent on a slide, where the speaker sets the pace. */
  readonly player?: { readonly lengthMs: number; readonly onPlay: () => void } | undefined;
}

export function OpeningCard({ lang, steps, player }: Props) {
  const text = demoTexts(lang);
  const ending = ENDINGS.find((id) => id === steps.at(-1)?.id) ?? 'other';
  const hasGuests = ending !== 'qdevice';
  const chapters = chaptersOf(steps).map(({ title }) => title);
  const minutes = Math.max(1, Math.round((player?.lengthMs ?? 0) / 60_000));
  return (
    <div class="demo-opening" data-loading={text('loading')}>
      {player ? null : <p class="demo-progress">{text('title')}</p>}
      <p class="demo-opening-title">{text(`opening.${ending}.title`)}</p>
      <p>{text(`opening.${ending}.goal`, { chapters: chapters.join(', ') })}</p>
      <OpeningPicture hasGuests={hasGuests} />
      <dl>
        {CAST.slice(0, hasGuests ? undefined : -1).map((id) => (
          <div key={id}>
            <dt>{text(`cast.${id}`)}</dt>
            <dd>{text(`cast.${id}.role`)}</dd>
          </div>
        ))}
      </dl>
      {player ? (
        <div class="demo-opening-start">
          <Button
            isPrimary
            onClick={({ currentTarget }) => {
              focusPlayButton(currentTarget);
              player.onPlay();
            }}
          >
            <Play />
            {text('opening.play')}
          </Button>
          <p>
            <b>{text.plural('opening.length', minutes)}</b> {text('opening.simulated')}
          </p>
        </div>
      ) : null}
    </div>
  );
}
