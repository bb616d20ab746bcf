/**
 * What a live figure consists of. A frame is a function of the time and of what the reader did when, so the player,
 * print, slides and tests all draw the same frames.
 */
import type { LucideIcon } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import type { HaTimeouts } from '#course/models/cluster/failover-timeline.ts';
import type { Lang } from '#i18n/language.ts';
import type { Point } from '../drawings/cast/geometry.ts';

/** The width of a picture in its own units. `narrow` serves phones, and frames that are printed side by side. */
export const WIDTHS = { wide: 600, narrow: 320 } as const;
export type Layout = keyof typeof WIDTHS;

export interface Action {
  readonly name: string;
  readonly at: number;
  /** What a slider was set to. */
  readonly value?: number;
}

/** Times are seconds of playback since the figure started. */
export interface Moment {
  readonly time: number;
  /** What the reader has done until `time`, in order. */
  readonly actions: readonly Action[];
}

/** What the page gives every figure. */
export interface Setting {
  readonly lang: Lang;
  readonly timeouts: HaTimeouts;
}

export interface FrameInput extends Moment, Setting {
  readonly layout: Layout;
}

/** A round button in the picture, centred on the point. It covers 44 units of a narrow picture. */
export interface Handle extends Point {
  readonly action: string;
  /** Names a handle whose action changes, such as a switch, so that it keeps the focus. */
  readonly id?: string;
  /** An icon, or a single character that the reader changes. */
  readonly icon: LucideIcon | string;
  /** The accessible name. It must contain `label`. */
  readonly name: string;
  /** A word or two beside the button. */
  readonly label?: string | undefined;
  readonly labelSide?: 'below' | 'above' | 'left' | 'right';
}

/** A slider that sets the figure's time. The point is the left end of its track, which the picture draws. */
export interface Scrubber extends Point {
  readonly width: number;
  readonly from: number;
  readonly to: number;
  readonly step: number;
  readonly name: string;
  readonly valueText: string;
}

/** A slider that sets a value. The point is the left end of its track, which `SliderTrack` draws. */
export interface Slider extends Point {
  readonly action: string;
  readonly width: number;
  /** The values to choose from, evenly spaced. */
  readonly values: readonly number[];
  readonly value: number;
  readonly name: string;
  readonly valueText: string;
}

export interface Frame {
  /** Parts of the cast. */
  readonly picture: ComponentChildren;
  /** One short sentence on what has happened, shown in bold. The clock waits until it can have been read. */
  readonly result: string;
  /** One more sentence, which gives the reason. It is hidden while the figure plays. */
  readonly detail: string;
  readonly handles?: readonly Handle[];
  readonly scrubber?: Scrubber | undefined;
  readonly sliders?: readonly Slider[];
  /** The next time at which the picture has something to show. Without one, the figure is at rest. */
  readonly nextStop?: number | undefined;
  /** Whether things keep travelling while the figure waits for the reader's first action. */
  readonly isIdling?: boolean;
}

export interface FigureTexts {
  /** The accessible name. */
  readonly title: string;
  /** One line that says what to do. Without it, the figure is only its stills, side by side. */
  readonly ask?: string;
  /** What the picture consists of, for a reader who cannot see it. */
  readonly description: string;
}

export interface Figure {
  readonly texts: (lang: Lang) => FigureTexts;
  readonly heights: Readonly<Record<Layout, number>>;
  readonly frame: (input: FrameInput) => Frame;
  /** The frames that make the point, for print and for a page without scripts. */
  readonly stills: readonly Moment[];
  /** The frames that a slide can ask for with `state`, if these are not the stills. */
  readonly states?: readonly Moment[];
}

/** The figures of one component, by the value of its `view` argument. */
export type Figures = Readonly<Record<string, Figure>>;

/** @throws Error that lists the views, if none has this name */
export function figureNamed(figures: Figures, view: string): Figure {
  const figure = Object.hasOwn(figures, view) ? figures[view] : undefined;
  if (!figure)
    throw new Error(`No figure has the view "${view}". Use one of: ${Object.keys(figures).join(', ')}.`);
  return figure;
}
