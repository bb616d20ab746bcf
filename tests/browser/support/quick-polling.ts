/**
 * Each time an assertion polls in vain, Playwright computes the accessibility tree of the whole page, in case that poll
 * was the last. It has no option against this. A failed test still gets the tree, which Playwright then takes at its end.
 */
import type { Page } from '@playwright/test';

const METHOD = 'ariaSnapshotForExpectFailure(element, options) {';

let isDone = false;

/** Empties that method in the script that this worker's Playwright gives to each document from now on. */
export async function skipSnapshotsWhilePolling(page: Page): Promise<void> {
  if (isDone) return;
  isDone = true;
  const context = await Reflect.get(page, '_connection').toImpl(page).mainFrame().context('main');
  const prototype = Object.getPrototypeOf(context);
  const { rawEvaluateHandle } = prototype;
  prototype.rawEvaluateHandle = function (source: string) {
    return rawEvaluateHandle.call(this, source.replace(METHOD, `${METHOD} return;`));
  };
}
