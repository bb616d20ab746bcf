/** Props and helpers shared by the demo player's components. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import type { DemoPlayback } from './demo-playback.ts';
import type { PlaybackStatus } from './model.ts';
import type { ShownStep } from './outline.ts';
import { PlaybackControls } from './playback-controls.ts';

export interface ControlProps {
  readonly lang: Lang;
  readonly play: PlaybackStatus;
  /** The demo's playback controller. Undefined while the script loads. */
  readonly playback: DemoPlayback | undefined;
}

export interface PlayerProps extends ControlProps {
  readonly steps: readonly ShownStep[];
  readonly controls: PlaybackControls;
  /** Called when the viewer plays, steps or seeks. */
  readonly onUse?: (() => void) | undefined;
}

export function usePlayback(playback: DemoPlayback | undefined): PlaybackControls {
  const [controls] = useState(() => new PlaybackControls());
  useLayoutEffect(() => playback && controls.attach(playback), [playback]);
  return controls;
}

export function isPlaying({ play, controls }: PlayerProps): boolean {
  return controls.isContinuous.value || play.state.kind === 'playing';
}
