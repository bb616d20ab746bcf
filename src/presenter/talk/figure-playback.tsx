/**
 * Plays the figure of the stage that "Next" has shown. The frames cover the stage's still, which is where they end, so
 * whatever does not play shows the result. All windows count from the time of the key press, which keeps them in step.
 */
import { computed, effect } from '@preact/signals';
import { type ComponentChildren, render } from 'preact';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { type Figures, type Moment, type Setting, WIDTHS } from '#widgets/ui/live-figure/figure.ts';
import { motionTo } from '#widgets/ui/live-figure/motion.ts';
import type { SlideShow } from './state.ts';

export interface FigureOnSlide {
  readonly topic: string;
  readonly view: string;
  readonly setting: Setting;
  readonly moment: Moment;
}

const MODULES = Object.entries(
  import.meta.glob<Figures>('../../widgets/figures/*/*Figures.tsx', { import: 'FIGURES' }),
);
const loaded = new Map<string, Figures>();

/** The figures of the topic `dual-node` are in `DualNodeFigures.tsx`. */
async function load(topic: string): Promise<void> {
  const file = `/${topic.replaceAll('-', '')}figures.tsx`;
  const [, importFigures] = MODULES.find(([path]) => path.toLowerCase().endsWith(file)) ?? [];
  if (importFigures) loaded.set(topic, await importWithRetry(importFigures));
}

interface FrameProps {
  readonly height: number;
  readonly picture: () => ComponentChildren;
}

const MovingFrame = withErrorBoundary(({ height, picture }: FrameProps) => (
  <Picture width={WIDTHS.wide} height={height}>
    {picture()}
  </Picture>
));

const figuresOn = (slide: string) =>
  [...document.querySelectorAll<HTMLElement>(`#${slide} .slide-stage [data-figure]`)].map((box) => {
    const played: FigureOnSlide = JSON.parse(box.dataset.figure ?? '');
    return { ...played, box, figure: loaded.get(played.topic)?.[played.view] };
  });

/** Returns a function that stops the motion. */
function play(slide: string, sinceMs: number): (() => void) | undefined {
  const figures = figuresOn(slide);
  const shown = figures.find(({ box }) => box.closest('[data-shown]'));
  if (!shown?.figure) return undefined;
  const { box, figure, setting } = shown;
  const frameAt = (moment: Moment) => figure.frame({ ...setting, ...moment, layout: 'wide' });
  const earlier = figures
    .slice(0, figures.indexOf(shown))
    .map((one) => (one.figure?.frame === figure.frame ? one.moment : undefined));
  const motion = motionTo(frameAt, shown.moment, earlier);
  const cover = Object.assign(document.createElement('div'), { className: 'stage-motion' });
  let request = 0;
  const stop = (): void => {
    cancelAnimationFrame(request);
    cover.remove();
  };
  const draw = (): void => {
    const moment = motion((Date.now() - sinceMs) / 1000);
    if (!moment) {
      stop();
      return;
    }
    render(
      <MovingFrame
        lang={setting.lang}
        height={figure.heights.wide}
        picture={() => frameAt(moment).picture}
      />,
      cover,
    );
    request = requestAnimationFrame(draw);
  };
  box.append(cover);
  draw();
  return stop;
}

/** Loads the figures of the talk in its order, so that they also play if the network is gone by then. */
export async function playFigures(show: SlideShow): Promise<void> {
  const pressedAtMs = computed(() => show.state.value.advancedAtMs ?? 0);
  effect(() => {
    const isBeforeReload = pressedAtMs.value < performance.timeOrigin;
    if (isBeforeReload || matchMedia('(prefers-reduced-motion: reduce)').matches) return undefined;
    return play(show.state.peek().slide, pressedAtMs.value);
  });
  const topics = show.slides.flatMap(({ id }) => figuresOn(id)).map(({ topic }) => topic);
  for (const topic of new Set(topics)) await load(topic);
}
