/** Performs a paused step up to the point that was sought, without blocking the page. */
import type { HasTime } from '../../workbench/scene/page-clock.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { yieldToPage } from '../../workbench/scene/script-target.ts';

/** How long to compute at a time. */
const SLICE_MS = 40;
/** Lets the page paint the step's start first. */
const DELAY_MS = 100;

export async function catchUp(isBehind: () => boolean, perform: (hasTime: HasTime) => void): Promise<void> {
  if (isBehind()) await new Promise((resolve) => setTimeout(resolve, DELAY_MS));
  if (isBehind()) await loadAllPrograms();
  for (; isBehind(); await yieldToPage()) {
    const endMs = performance.now() + SLICE_MS;
    perform(() => performance.now() < endMs);
  }
}
