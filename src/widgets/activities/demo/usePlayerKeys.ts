/**
 * Keyboard shortcuts for the demo: Space plays or pauses, and the arrow keys seek. They apply while the demo fills
 * the window and no other control needs them.
 */
import { useEffect } from 'preact/hooks';
import type { PlayerProps } from './controls.ts';
import { isOffScript, shownIndex } from './model.ts';
import { indexAfterKey } from './outline.ts';

export function usePlayerKeys({ play, steps, controls }: PlayerProps, isActive: boolean): void {
  useEffect(() => {
    // A stray key must not discard the viewer's changes.
    if (!isActive || isOffScript(play)) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      const { key, target } = event;
      if (event.altKey || event.ctrlKey || event.metaKey || !(target instanceof Element)) return;
      if (
        !target.matches('body, .demo-bar :not(select)') ||
        document.querySelector(':target')?.closest('.demo-transcript')
      )
        return;
      if (key === ' ' && !target.matches('a, .button')) controls.toggle();
      else if (key === 'ArrowLeft' || key === 'ArrowRight')
        controls.seek(indexAfterKey(key, steps, shownIndex(play)) ?? 0);
      else return;
      event.preventDefault();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [isActive, play, steps]);
}
