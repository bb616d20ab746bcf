/** Renders a quiz question's SVG with its tap targets, and plays its animation (the "event") once it is answered. */
import type { ComponentChildren, CSSProperties, JSX, RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { PictureQuestion } from '#course/quiz/local-question.ts';
import type { Target } from '#course/quiz/pictures/family.ts';
import type { Box } from '../../ui/drawings/cast/geometry.ts';
import { Picture } from '../../ui/drawings/cast/Picture.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { Frame, Moment } from '../../ui/live-figure/figure.ts';
import { nextOf } from '../../ui/live-figure/time.ts';
import { usePlayback } from '../../ui/live-figure/usePlayback.ts';
import { loadedDrawing } from './load-drawing.ts';
import './picture.css';
import { DRAWING_WIDTH, EVENT_S } from './drawing.ts';

/** `over` shows the last frame at once, as for an answer that was given earlier. */
export type EventState = 'waiting' | 'playing' | 'over';

interface Props {
  readonly question: PictureQuestion;
  readonly event: EventState;
  /** The ids of the options that were given as the answer. */
  readonly chosen?: readonly string[];
  /** Renders what fills an option's target. An option without a place in the picture stands below it. */
  readonly children?: (option: Target, at: number, isInPicture: boolean) => ComponentChildren;
}

const NO_STILLS: readonly Moment[] = [];

function clockFrame({ time, actions }: Moment): Frame {
  const nextStop = actions.length > 0 ? nextOf(time, [EVENT_S]) : undefined;
  return { picture: null, result: '', detail: '', nextStop };
}

function useEventTime(event: EventState, stage: RefObject<Element>): number {
  const { moment, act, restart } = usePlayback(clockFrame, NO_STILLS, stage);
  useLayoutEffect(() => {
    if (event === 'playing') act('event');
    else if (moment.actions.length > 0) restart();
  }, [event]);
  return { waiting: 0, playing: moment.time, over: EVENT_S }[event];
}

export function PictureStage({ question, event, chosen = [], children }: Props): JSX.Element {
  const lang = useLang();
  const stage = useRef<HTMLDivElement>(null);
  const time = useEventTime(event, stage);
  const { picture, height, targets } = loadedDrawing(question.family).draw({
    facts: question.facts,
    lang,
    time,
    chosen,
  });
  const styleOf = (box: Box): CSSProperties => ({
    left: `${(100 * box.x) / DRAWING_WIDTH}%`,
    top: `${(100 * box.y) / height}%`,
    width: `${(100 * box.width) / DRAWING_WIDTH}%`,
    height: `${(100 * box.height) / height}%`,
  });
  const options = question.options.map((option, at) => ({ option, at, box: targets[option.id] }));
  return (
    <div
      class="picture-stage"
      data-event={event === 'playing' && time >= EVENT_S ? 'over' : event}
      style={{ '--ratio': DRAWING_WIDTH / height }}
    >
      <div class="picture-ground" ref={stage}>
        <div class="picture-drawing">
          <Picture width={DRAWING_WIDTH} height={height} description={question.description}>
            {picture}
          </Picture>
          {options.map(
            ({ option, at, box }) =>
              box && (
                <div key={option.id} class="picture-place" style={styleOf(box)}>
                  {children?.(option, at, true)}
                </div>
              ),
          )}
        </div>
      </div>
      {options.map(({ option, at, box }) => !box && children?.(option, at, false))}
    </div>
  );
}
