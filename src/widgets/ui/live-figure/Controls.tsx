/** The row under a live figure: Pause, Again, and one dot for each step. */
import { Pause, Play, RotateCcw } from 'lucide-preact';
import { useId } from 'preact/hooks';
import { Button } from '../controls/Button.tsx';
import { memoized } from '../drawings/cast/memoized.ts';
import { useLang } from '../frame/lang.ts';
import { Icon } from './Stage.tsx';
import { currentStep, type Step } from './steps.ts';
import { liveFigureTexts } from './texts.ts';
import type { Playback } from './usePlayback.ts';

/** So many dots fit beside the other controls. A longer story shows those around the current one. */
const MOST_DOTS = { wide: 12, narrow: 7 } as const;

interface DotsProps extends Pick<Playback, 'goTo'> {
  readonly steps: readonly Step[];
  readonly current: number;
}

/** Radio buttons are one stop of the Tab key, and the arrow keys go back and forth. */
const Dots = memoized(({ steps, current, goTo }: DotsProps) => {
  const text = liveFigureTexts(useLang());
  const name = useId();
  const isAmong = (count: number, at: number): boolean => {
    const first = Math.max(0, Math.min(current - Math.floor(count / 2), steps.length - count));
    return at >= first && at < first + count;
  };
  return (
    <div class="live-steps" role="radiogroup" aria-label={text('steps')}>
      {steps.map(({ moment, frame: { result } }, at) => (
        <input
          key={at}
          type="radio"
          name={name}
          hidden={!isAmong(MOST_DOTS.wide, at)}
          data-wide-only={!isAmong(MOST_DOTS.narrow, at) || undefined}
          title={text('step', { number: at + 1, result })}
          aria-label={text('step', { number: at + 1, result })}
          checked={at === current}
          // A click on the current dot sends no input event, and the replay of an early click sends nothing else.
          onClick={() => goTo(moment)}
          onInput={() => goTo(moment)}
        />
      ))}
    </div>
  );
});

export function Controls({ playback }: { readonly playback: Playback }) {
  const text = liveFigureTexts(useLang());
  const { isPaused, canMove, frame, steps, goTo } = playback;
  const showsPlay = isPaused && canMove;
  const pauseLabel = text(showsPlay ? 'play' : 'pause');
  // A figure that only follows its sliders has no time to pause.
  const hasClock = !frame.sliders || canMove || steps.some(({ moment }) => moment.time > 0);
  return (
    <div class="live-controls">
      {hasClock && (
        <Button
          isQuiet
          class="live-pause"
          title={pauseLabel}
          aria-label={pauseLabel}
          aria-disabled={!canMove}
          onClick={playback.togglePause}
        >
          <Icon icon={showsPlay ? Play : Pause} />
        </Button>
      )}
      <Button
        isQuiet
        class="live-again"
        title={text('again')}
        aria-label={text('again')}
        onClick={playback.restart}
      >
        <Icon icon={RotateCcw} /> <span>{text('again')}</span>
      </Button>
      {steps.length > 1 && <Dots steps={steps} current={currentStep(steps, playback)} goTo={goTo} />}
    </div>
  );
}
