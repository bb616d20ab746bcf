/**
 * The options and answers of the failover explorer's prediction questions: when an isolated node's VM stops (topic
 * `fencing`), and when the VM responds again after a power cut (topic `mttr`).
 */
import { failoverTimelineOf } from './model.ts';
import { presetsFor, type Settings, type Setup } from './settings.ts';

const SECONDS = { atOnce: 0, tenSeconds: 10, oneMinute: 60, threeMinutes: 180, tenMinutes: 600 } as const;
type Answer = keyof typeof SECONDS;

export const ANSWERS = {
  fencing: ['atOnce', 'oneMinute', 'tenMinutes'],
  mttr: ['tenSeconds', 'oneMinute', 'threeMinutes', 'tenMinutes'],
} as const;

/** The time slider's position once the reader has caused the failure. For fencing, that is when the VM stops. */
export const sliderTimeAfterFailure = (setup: Setup, settings: Settings): number =>
  setup.topic === 'fencing' ? failoverTimelineOf(setup, settings).resetS : presetsFor(setup).powerCut.at;

/**
 * Returns the option nearest to the correct time. Undefined until the reader has advanced the time slider far enough
 * with the default watchdog timeout.
 */
export function answerOf(setup: Setup, settings: Settings): Answer | undefined {
  if (settings.at === 0 || settings.watchdog !== setup.timeouts.watchdogS) return undefined;
  const { resetS, answeredS } = failoverTimelineOf(setup, settings);
  if (setup.topic === 'fencing' && settings.at < resetS) return undefined;
  const seconds = setup.topic === 'fencing' ? resetS : answeredS;
  const distance = (answer: Answer) => Math.abs(SECONDS[answer] - seconds);
  return ANSWERS[setup.topic].toSorted((a, b) => distance(a) - distance(b))[0];
}
