import { useEffect, useState } from 'preact/hooks';
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import { pageDemoPlaybacks } from '#widgets/activities/demo/page-playbacks.ts';
import type { SlideShow } from '../talk/state.ts';

export type Demos = ReadonlyMap<string, DemoPlayback>;

/** Returns the demo on the current slide, `loading` until it is ready, or undefined if the slide has none. */
export function demoOn(show: SlideShow, demos: Demos): DemoPlayback | 'loading' | undefined {
  const slide = document.getElementById(show.state.peek().slide);
  if (!slide?.matches('[data-demo], :has(.demo)')) return undefined;
  return demos.get(slide.querySelector('[data-workbench]')?.id ?? '') ?? 'loading';
}

/** The demos that have loaded, by the name of their scene. */
export function useDemos(): Demos {
  const [demos, setDemos] = useState<Demos>(new Map());
  useEffect(
    () =>
      pageDemoPlaybacks.each(({ name, playback }) => setDemos((known) => new Map(known).set(name, playback))),
    [],
  );
  return demos;
}
