import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { EventState } from '#widgets/study/pictures/PictureStage.tsx';

/** Tells a slide's picture question whether to play its animation: only on the first reveal step, and never in print. */
export function useEventState(element: RefObject<Element>): EventState {
  // A built page shows this state until its scripts run, and must not give the answer away.
  const [event, setEvent] = useState<EventState>('waiting');
  useLayoutEffect(() => {
    const slide = element.current?.closest<HTMLElement>('.slide');
    const follow = (): void => {
      const revealed = slide?.dataset.revealed;
      setEvent((before) => {
        if (revealed === '0') return 'waiting';
        return revealed === '1' && before !== 'over' ? 'playing' : 'over';
      });
    };
    setEvent(slide?.dataset.revealed === '0' ? 'waiting' : 'over');
    const observer = new MutationObserver(follow);
    if (slide) observer.observe(slide, { attributeFilter: ['data-revealed'] });
    return () => observer.disconnect();
  }, []);
  return event;
}
