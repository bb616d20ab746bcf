/**
 * Applies a gesture to the web interface. Separate from `run.ts`, so that the web interface does not load the script
 * runner.
 */
import { nextRequestNumber } from '#shell/requests.ts';
import type { ScriptTarget } from '../script/target.ts';
import type { Browser, Gesture } from './browser.ts';
import type { LabelText } from './labels.ts';
import { press, withResponses } from './press.ts';

export interface ClickTarget extends Pick<ScriptTarget, 'world' | 'apply'> {
  browser: Browser;
  readonly text: LabelText;
}

/** Makes one gesture. Returns the number of the request that it sent, if any. */
export function makeGesture(stage: ClickTarget, gesture: Gesture): number | undefined {
  const { browser, request } = press(stage.browser, gesture, stage.world, stage.text);
  const number = request && nextRequestNumber(stage.world);
  stage.browser = browser;
  if (request) stage.apply({ kind: 'shell.request', ...request });
  stage.browser = withResponses(stage.browser, stage.world, stage.text);
  return number;
}
