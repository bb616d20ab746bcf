/** The simulation clock with play, speed, next event and undo. */
import { useComputed } from '@preact/signals';
import { Clock, Hourglass, Pause, Play, SkipForward, Undo2 } from 'lucide-preact';
import { useEffect } from 'preact/hooks';
import { clockText } from '#i18n/duration.ts';
import { Button } from '../ui/controls/Button.tsx';
import { useLang } from '../ui/frame/lang.ts';
import { Menu } from '../ui/frame/Menu.tsx';
import type { ClusterScene } from './scene/page-scenes.ts';
import { useShownTime } from './scene/shown-time.ts';
import { speedOf } from './speed.ts';
import { workbenchTexts } from './texts.ts';

const SPEEDS = ['1', '10', '60'] as const;

interface Props {
  readonly scene: ClusterScene;
  /** Hides the play button, because a script runs the clock. */
  readonly isScripted?: boolean | undefined;
  readonly hasUndo?: boolean;
  /** Moves the play, speed and next-event controls into a menu that opens from the clock. */
  readonly isFolded?: boolean | undefined;
  /** A visible name for a folded clock. */
  readonly label?: string | undefined;
}

export function ClockControls({ scene, isScripted, hasUndo = true, isFolded, label }: Props) {
  const text = workbenchTexts(useLang());
  const { nowMs } = useShownTime(scene);
  const clock = useComputed(() => `+${clockText(Math.max(0, nowMs.value - scene.startMs.value))}`);
  const speedId = isFolded ? 'clock-speed' : undefined;
  const pace = scene.pace.value;
  const isPaused = pace === 'paused';
  // Play resumes at the last speed.
  const speed = speedOf(scene).value;
  const setSpeed = (next: typeof speed) => {
    speedOf(scene).value = next;
  };
  useEffect(() => setSpeed(SPEEDS.find((one) => one === pace) ?? speed), [pace]);
  const time = (
    <span
      class="wb-clock"
      role="timer"
      aria-label={isFolded ? undefined : text('clock')}
      title={text('clock')}
    >
      {clock}
    </span>
  );
  const play = isScripted ? null : (
    <Button class="wb-play" onClick={() => scene.setPace(isPaused ? speed : 'paused')}>
      {isPaused ? <Play /> : <Pause />}
      <span>{text(isPaused ? 'play' : 'pause')}</span>
    </Button>
  );
  const speeds = (
    <select
      class="input"
      id={speedId}
      aria-label={text('speed')}
      title={text('speed')}
      value={speed}
      onChange={({ currentTarget }) => {
        const next = SPEEDS.find((one) => one === currentTarget.value) ?? speed;
        setSpeed(next);
        if (!isPaused || scene.status.peek() !== 'ready') scene.setPace(next);
      }}
    >
      {SPEEDS.map((one) => (
        <option key={one} value={one}>{`${one}×`}</option>
      ))}
    </select>
  );
  const skip = (
    <Button isQuiet title={text('next')} onClick={() => scene.setPace('event')}>
      <SkipForward />
      <span>{text('next')}</span>
    </Button>
  );
  const state = <span class="sr-only">{text(isPaused ? 'clock.paused' : 'clock.running')}</span>;
  const name = label ? <span class="wb-clock-label">{label}</span> : null;
  return (
    <div class="wb-controls" data-paused={isPaused}>
      {isFolded ? (
        <Menu
          class="wb-time"
          label={
            <>
              {isPaused ? <Clock /> : <Hourglass />}
              {state}
              {name}
              {time}
            </>
          }
        >
          {() => (
            <>
              {play}
              {skip}
              <label for={speedId}>
                {text('speed')}
                {speeds}
              </label>
            </>
          )}
        </Menu>
      ) : (
        <>
          {time}
          {play}
          {speeds}
          {skip}
        </>
      )}
      {hasUndo ? (
        <Button isQuiet title={text('undo')} disabled={!scene.canUndo.value} onClick={() => scene.undo()}>
          <Undo2 />
          <span>{text('undo')}</span>
        </Button>
      ) : null}
    </div>
  );
}
