/** Debounces a widget's summary, so that it does not flicker and rewrap at every step of a moving slider. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

const DEBOUNCE_MS = 500;
/**
 * The minimum gap between two changes for the second to count as a click. Faster changes come from a drag or an
 * animation.
 */
const CLICK_GAP_MS = 200;

const isAdjusting = () =>
  document.activeElement?.matches('input:not([type="checkbox"], [type="radio"]), textarea, [role="slider"]');

export function useDebouncedSentence(sentence: string): string {
  const [settled, setSettled] = useState(sentence);
  const changedAtMs = useRef(Number.NEGATIVE_INFINITY);
  useLayoutEffect(() => {
    if (sentence === settled) return undefined;
    const isClick = performance.now() - changedAtMs.current > CLICK_GAP_MS && !isAdjusting();
    changedAtMs.current = performance.now();
    // After a click, update the sentence at once, together with the drawing.
    if (isClick) return setSettled(sentence);
    const timer = setTimeout(() => setSettled(sentence), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [sentence, settled]);
  return settled;
}
