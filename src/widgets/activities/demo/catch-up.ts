/** Fast-forwards the live demo to a seek position in short time slices, so that the page stays responsive. */
import type { HasTime } from '../../workbench/scene/page-clock.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { yieldToPage } from '../../workbench/scene/script-target.ts';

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
