import { commandOf, type RecordedStep } from '#course/demo/recording.ts';
import type { Lang } from '#i18n/language.ts';
import { faultSentence } from '#widgets/workbench/fault-sentence.ts';
import { deckTexts } from './texts.ts';

/** Describes a recorded step's action: its command line, or a sentence about its fault. */
export function actionText(step: RecordedStep, lang: Lang): string {
  const input = step.actions[0]?.input;
  if (input?.kind === 'hardware.fault') return faultSentence(lang, input.fault).replace(/\.$/, '');
  if (input?.kind === 'guests.kill') return deckTexts(lang)('step.kill', input);
  if (input?.kind === 'zfs.fill')
    return deckTexts(lang)(input.isFull ? 'step.fill' : 'step.free', { pool: input.pool });
  return commandOf(step)?.line ?? '';
}
