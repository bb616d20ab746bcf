/** Props and helpers shared by the demo player's components. */
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Lang } from '../../../i18n/texts.ts';
import type { Play } from './model.ts';
import type { ShownStep } from './outline.ts';
import type { Performer } from './performer.ts';
import { Playback } from './playback.ts';

export interface ControlProps {
  readonly lang: Lang;
  readonly play: Play;
  /** Undefined while the script loads. */
  readonly performer: Performer | undefined;
}

export interface PlayerProps extends ControlProps {
  readonly steps: readonly ShownStep[];
  readonly playback: Playback;
  /** Called when the viewer plays, steps or seeks. */
  readonly onUse?: (() => void) | undefined;
}

export function usePlayback(performer: Performer | undefined): Playback {
  const [playback] = useState(() => new Playback());
  useLayoutEffect(() => performer && playback.attach(performer), [performer]);
  return playback;
}

export function isPlaying({ play, playback }: PlayerProps): boolean {
  return playback.isContinuous.value || play.state.kind === 'playing';
}
