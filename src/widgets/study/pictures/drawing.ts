/** Defines the interface of a picture question's SVG: a function of its parameters (`facts`) and the animation time. */
import type { ComponentChildren } from 'preact';
import type { Family } from '#course/quiz/pictures/family.ts';
import type { Lang } from '#i18n/language.ts';
import type { Box } from '../../ui/drawings/cast/geometry.ts';
import { WIDTHS } from '../../ui/live-figure/figure.ts';

export const DRAWING_WIDTH = WIDTHS.narrow;
/** The length of the animation that follows the answer, in seconds. Its last frame stays visible. */
export const EVENT_S = 3;

export interface DrawingInput<Facts> {
  readonly facts: Facts;
  readonly lang: Lang;
  /** 0 until the answer is given. It then rises to `EVENT_S`. */
  readonly time: number;
  /** The ids of the options that the learner gave as the answer. Empty before that, and on slides. */
  readonly chosen: readonly string[];
}

export interface Drawing {
  /** The SVG content, `DRAWING_WIDTH` units wide. */
  readonly picture: ComponentChildren;
  /** At most 320 units, so that the question fits a phone's screen. It does not change with the time. */
  readonly height: number;
  /** Where the learner taps, by option id. A box needs 47 units each way to be 44 px on a small phone. */
  readonly targets: Readonly<Record<string, Box>>;
}

/** The default export of `drawings/<family id>.tsx`. */
export interface FamilyDrawing<Facts = unknown> {
  readonly family: Family<Facts>;
  draw(input: DrawingInput<Facts>): Drawing;
}
