import { useEffect, useState } from 'preact/hooks';
import { pagePerformers } from '../widgets/activities/demo/page-performers.ts';
import type { Performer } from '../widgets/activities/demo/performer.ts';
import type { Show } from './show.ts';

export type Demos = ReadonlyMap<string, Performer>;

/** Returns the demo on the current slide, `loading` until it is ready, or undefined if the slide has none. */
export function demoOn(show: Show, demos: Demos): Performer | 'loading' | undefined {
  const slide = document.getElementById(show.state.peek().slide);
  if (!slide?.matches('[data-demo], :has(.demo)')) return undefined;
  return demos.get(slide.querySelector('[data-workbench]')?.id ?? '') ?? 'loading';
}

/** The demos that have loaded, by the name of their scene. */
export function useDemos(): Demos {
  const [demos, setDemos] = useState<Demos>(new Map());
  useEffect(
    () =>
      pagePerformers.each(({ name, performer }) => setDemos((known) => new Map(known).set(name, performer))),
    [],
  );
  return demos;
}
