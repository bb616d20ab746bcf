/** The line above a figure, which says what to do now. */
import type { Lang } from '../../../i18n/language.ts';
import { pressesOf } from './steps.ts';
import { liveFigureTexts } from './texts.ts';
import type { Playback } from './usePlayback.ts';

/** A retired line asks for nothing. The figure's own question stays while its first press plays out. */
export function promptOf(lang: Lang, ask: string, { moment, frame, isPlaying }: Playback) {
  const text = liveFigureTexts(lang);
  const presses = pressesOf(moment.actions).length;
  const [next, another] = [...(frame.handles ?? []), ...(frame.sliders ?? [])];
  if (presses === 0) return { text: ask };
  if (isPlaying) return { text: presses === 1 ? ask : text('prompt.watch'), isRetired: true };
  if (frame.nextStop !== undefined) return { text: text('prompt.step') };
  if (!next) return { text: text('prompt.done'), isRetired: true };
  return { text: another ? text('prompt.choose') : text('prompt.next', { name: next.name }) };
}
