/** The inline script at the top of every page's head, which `route-data.ts` adds. */
import { bufferEarlyInput } from './early-input.ts';
import { guardPrerendering } from './prerender-guard.ts';
import { guardStorage } from './storage-guard.ts';

export default function startPage(): void {
  // The event lets a drill adapt a page in its look-up pane before the page's scripts run.
  frameElement?.dispatchEvent(new Event('quorate:page'));
  guardStorage();
  guardPrerendering();
  bufferEarlyInput();
}
