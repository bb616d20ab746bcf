/** Advances a figure's clock, and holds it until the sentence under the picture has had its reading time. */
import type { Frame } from './figure.ts';

const WORDS_PER_MINUTE = 180;

/** The sentence that the reader has in view. */
export interface Caption extends Pick<Frame, 'result' | 'nextStop'> {
  /** The reading time that it still needs. */
  readonly leftS: number;
}

const readingSeconds = (sentence: string): number =>
  (sentence.trim().split(/\s+/).length * 60) / WORDS_PER_MINUTE;

const wordingOf = (sentence: string): string => sentence.replace(/\d+([.,:]\d+)*/g, '0');

/** A number that counts up between two stops does not make a new sentence. */
const isNew = (frame: Frame, { result, nextStop }: Caption): boolean =>
  frame.result !== result && (frame.nextStop !== nextStop || wordingOf(frame.result) !== wordingOf(result));

/**
 * The clock after `elapsedS` more seconds. It lands on each stop, so that playing and stepping end in the same frame.
 * `frame` is the one at `time`.
 */
export function advance(
  frameAt: (time: number) => Frame,
  { time, frame, caption }: { readonly time: number; readonly frame: Frame; readonly caption: Caption },
  elapsedS: number,
): { readonly time: number; readonly caption: Caption } {
  const { result, nextStop } = frame;
  const shown = isNew(frame, caption)
    ? { result, nextStop, leftS: readingSeconds(result) }
    : { ...caption, result, leftS: caption.leftS - elapsedS };
  const next = Math.min(time + elapsedS, nextStop ?? Number.POSITIVE_INFINITY);
  const isHeld = shown.leftS > 0 && isNew(frameAt(next), shown);
  return { time: isHeld ? time : next, caption: shown };
}
