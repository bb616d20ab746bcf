/**
 * Keyboard shortcuts for the demo: Space plays or pauses, and the arrow keys seek. They apply while the demo fills
 * the window and no other control needs them.
 */
import { useEffect, useRef } from 'preact/hooks';
import type { PlayerProps } from './controls.ts';
import { isOffScript, shownIndex } from './model.ts';
import { targetAfterKey } from './outline.ts';

export function usePlayerKeys({ play, steps, controls }: PlayerProps, isActive: boolean): void {
  // A click leaves the focus on a control, but Space should operate only one that was reached by keyboard.
  const clicked = useRef<Element | null>(null);
  useEffect(() => {
    const onPointer = ({ target }: Event): void => {
      clicked.current =
        target instanceof Element ? target.closest('.demo-controls > :is(button, select)') : null;
    };
    const onTab = ({ key }: KeyboardEvent): void => {
      if (key === 'Tab') clicked.current = null;
    };
    addEventListener('pointerdown', onPointer);
    addEventListener('keydown', onTab);
    return () => {
      removeEventListener('pointerdown', onPointer);
      removeEventListener('keydown', onTab);
    };
  }, []);
  useEffect(() => {
    // A stray key must not discard the viewer's changes.
    if (!isActive || isOffScript(play)) return undefined;
    const onKey = (event: KeyboardEvent): void => {
      const { key, target } = event;
      if (event.altKey || event.ctrlKey || event.metaKey || !(target instanceof Element)) return;
      const isSpaceAfterClick = key === ' ' && target === clicked.current;
      if (
        !(isSpaceAfterClick || target.matches('body, .demo-bar :not(select)')) ||
        document.querySelector(':target')?.closest('.demo-transcript')
      )
        return;
      if (isSpaceAfterClick || (key === ' ' && !target.matches('a, .button'))) controls.toggle();
      else if (key === 'ArrowLeft' || key === 'ArrowRight')
        controls.seek(...(targetAfterKey(key, steps, shownIndex(play)) ?? [0]));
      else return;
      event.preventDefault();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [isActive, play, steps]);
}
