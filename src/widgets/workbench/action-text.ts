import type { Lang } from '#i18n/language.ts';
import { requestText } from '#shell/requests.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { faultSentence } from './fault-sentence.ts';
import { sessionTexts } from './session-texts.ts';

/** Describes a command, click or fault in one line. Returns '' for any other input. */
export function actionText(input: Input, lang: Lang): string {
  const text = sessionTexts(lang);
  if (input.kind === 'shell.line') return `${input.session}# ${input.text}`;
  if (input.kind === 'shell.request') return requestText(input);
  if (input.kind === 'hardware.fault') return faultSentence(lang, input.fault);
  if (input.kind === 'guests.kill') return text('action.kill', input);
  return input.kind === 'zfs.fill'
    ? text(input.isFull ? 'action.fill' : 'action.free', { pool: input.pool })
    : '';
}
