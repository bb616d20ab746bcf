/** Astro's Preact renderer, extended so that an island can finish asynchronous work before it hydrates. */
import renderer from '@astrojs/preact/client.js';
import { whenOpened } from '#widgets/ui/browser/prerendering.ts';
import { isWorkbench } from './next-page/rules.ts';

type Render = ReturnType<typeof renderer>;

/**
 * A component with this method keeps its HTML until the promise resolves to further props. Input that arrives
 * meanwhile is buffered by `early-input.ts`.
 */
interface Preparing {
  readonly prepare?: (props: object, island: HTMLElement) => Promise<object>;
}

export default (island: HTMLElement): Render =>
  async (component: Preparing, props, ...rest) => {
    // The address bar can prerender any page, even the exam.
    if (!isWorkbench(location.pathname)) await new Promise<void>(whenOpened);
    const prepared = await component.prepare?.(props, island);
    await renderer(island)(component, { ...props, ...prepared }, ...rest);
  };
