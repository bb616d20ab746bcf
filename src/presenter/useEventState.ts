import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { EventState } from '../widgets/study/pictures/PictureStage.tsx';

/**
 * Follows the reveal step of the slide around `element`. Only that step plays the event. In print, in previews and
 * on the way back through the deck, it is over.
 */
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
