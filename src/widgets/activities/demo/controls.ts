/** Props and helpers shared by the demo player's components. */
import { computed } from '@preact/signals';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { DemoPlayback } from './demo-playback.ts';
import type { PlaybackStatus } from './model.ts';
import { PlaybackControls } from './playback-controls.ts';
import { elapsedMs, type TimedStep } from './timeline.ts';

/** How often the elapsed time and the seek bar's head move. */
const ELAPSED_STEP_MS = 200;

export interface ControlProps {
  readonly play: PlaybackStatus;
  /** The demo's playback controller. Undefined while the script loads. */
  readonly playback: DemoPlayback | undefined;
}

export interface PlayerProps extends ControlProps {
  readonly steps: readonly TimedStep[];
  /** Whether the steps have their real playing times. In a talk they do not, because the speaker sets the pace. */
  readonly isTimed?: boolean;
  readonly controls: PlaybackControls;
  /** Called when the viewer plays, steps or seeks. */
  readonly onUse?: (() => void) | undefined;
}

export function usePlayback(playback: DemoPlayback | undefined): PlaybackControls {
  const [controls] = useState(() => new PlaybackControls());
  useLayoutEffect(() => playback && controls.attach(playback), [playback]);
  return controls;
}

/** Returns the elapsed playing time, and renders the calling component again as it passes. */
export function useElapsedMs({ play, playback, steps, isTimed }: PlayerProps): number {
  const offsetMs = useMemo(
    () => computed(() => Math.round((playback?.offsetMs.value ?? 0) / ELAPSED_STEP_MS) * ELAPSED_STEP_MS),
    [playback],
  );
  return elapsedMs(steps, play, isTimed ? offsetMs.value : 0);
}

/** Returns the click handler of a control that `act` removes. It first moves the focus to the player's main button. */
export function withFocusOnPlay(act: () => void): (event: { readonly currentTarget: Element }) => void {
  return ({ currentTarget }) => {
    currentTarget.closest('.wb')?.querySelector<HTMLElement>('.demo-play')?.focus();
    act();
  };
}

export function isPlaying({ play, controls }: PlayerProps): boolean {
  return controls.isContinuous.value || play.state.kind === 'playing';
}
