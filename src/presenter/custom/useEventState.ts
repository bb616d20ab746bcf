import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { EventState } from '../../widgets/study/pictures/PictureStage.tsx';

/**
 * Follows the reveal step of the slide around `element`. Only that step plays the event. In print, in previews and
 * on the way back through the deck, it is over.
 */
export function useEventState(element: RefObject<Element>): EventState {
  const [event, setEvent] = useState<EventState>('over');
  useLayoutEffect(() => {
    const slide = element.current?.closest<HTMLElement>('.slide');
    if (!slide) return undefined;
    const follow = (): void => {
      const { revealed } = slide.dataset;
      setEvent((before) => {
        if (revealed === '0') return 'waiting';
        return revealed === '1' && before !== 'over' ? 'playing' : 'over';
      });
    };
    follow();
    const observer = new MutationObserver(follow);
    observer.observe(slide, { attributeFilter: ['data-revealed'] });
    return () => observer.disconnect();
  }, []);
  return event;
}
