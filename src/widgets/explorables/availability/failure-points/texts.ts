/**
 * The labels of the single-point-of-failure widget, and the summary sentence that describes the effect of a failure.
 */
import de from '#content/i18n/failure-points.de.json' with { type: 'json' };
import en from '#content/i18n/failure-points.en.json' with { type: 'json' };
import type { Outcome } from '#course/models/architecture/failure-points.ts';
import { type Lang, textsFor } from '../../../authoring.ts';
import type { Settings } from './settings.ts';

export const failureTexts = (lang: Lang) => textsFor(lang, { de, en });
export type FailureTexts = ReturnType<typeof failureTexts>;

export function describeOutcome(text: FailureTexts, settings: Settings, outcome: Outcome): string {
  const down = outcome.guests.find(({ cause }) => cause);
  const isFenced = outcome.nodes.some(({ state }) => state === 'fenced');
  if (down?.cause === 'network' && isFenced) return text('say.networkFenced');
  if (down?.cause) {
    const hasQdeviceFailedWithHost = settings.qdevice === 'guest' && settings.failed.join() === 'node1';
    const key = down.cause === 'quorum' && hasQdeviceFailedWithHost ? 'guestDevice' : down.cause;
    return text(`say.${key}`, { guest: down.name, node: down.node });
  }
  const moved = outcome.guests.find(({ home, node }) => home !== node);
  if (moved) {
    const split = settings.hasLinks ? 'say.split' : 'say.congested';
    return [
      ...(isFenced ? [text(split)] : []),
      text('say.failover', { guest: moved.name, node: moved.node }),
      ...(isFenced ? [] : [text(settings.architecture === 'ceph' ? 'say.noLoss' : 'say.loss')]),
    ].join(' ');
  }
  if (settings.failed.length > 0) return text('say.redundant');
  return text(settings.isLanBusy ? 'say.busy' : 'say.healthy');
}
