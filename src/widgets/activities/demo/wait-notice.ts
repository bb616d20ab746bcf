/** Tells screen readers how long the demo still waits for the cluster, which others see on the seek bar. */
import { useEffect } from 'preact/hooks';
import { announce } from '../../ui/announce/announce.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { PlayerProps } from './controls.ts';
import { demoTexts } from './texts.ts';

/** A shorter wait is only the pause between two commands. */
const WAITED_MIN_MS = 1000;
const LEFT_MIN_MS = 7500;
const REMINDER_SECONDS = 10;

/** The seconds to announce now, if any: at the start of a wait, and once more near the end of a long one. */
export function secondsToAnnounce(leftMs: number, lastSaid: number | undefined): number | undefined {
  if (leftMs < LEFT_MIN_MS) return undefined;
  if (lastSaid === undefined) return Math.round(leftMs / 5000) * 5;
  return lastSaid >= 2 * REMINDER_SECONDS && leftMs <= REMINDER_SECONDS * 1000 ? REMINDER_SECONDS : undefined;
}

export function useWaitNotice({ play, playback, steps, controls, isTimed }: PlayerProps): void {
  const lang = useLang();
  const step = steps.find(({ index }) => index === play.stepIndex);
  const stepMs = step && isTimed && play.phase === 'running' ? step.resultMs - step.startMs : undefined;
  useEffect(() => {
    if (stepMs === undefined) return undefined;
    let lastSaid: number | undefined;
    return playback?.offsetMs.subscribe((offsetMs) => {
      const seconds = secondsToAnnounce((stepMs - offsetMs) / controls.speed.peek(), lastSaid);
      if (seconds === undefined || playback.waitedMs < WAITED_MIN_MS) return;
      lastSaid = seconds;
      announce(playback, () => demoTexts(lang)('waitLeft', { seconds }));
    });
  }, [playback, play.stepIndex, stepMs]);
}
