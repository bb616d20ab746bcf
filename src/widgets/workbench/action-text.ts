import de from '../../../content/i18n/session.de.json' with { type: 'json' };
import en from '../../../content/i18n/session.en.json' with { type: 'json' };
import type { Lang } from '../../i18n/language.ts';
import { textsFor } from '../../i18n/texts.ts';
import { requestText } from '../../shell/requests.ts';
import type { Input } from '../../simulator/kernel/types.ts';
import { faultSentence } from './fault-sentence.ts';

/** Describes a command, click or fault in one line. Returns '' for any other input. */
export function actionText(input: Input, lang: Lang): string {
  const text = textsFor(lang, { de, en });
  if (input.kind === 'shell.line') return `${input.session}# ${input.text}`;
  if (input.kind === 'shell.request') return requestText(input);
  if (input.kind === 'hardware.fault') return faultSentence(lang, input.fault);
  if (input.kind === 'guests.kill') return text('action.kill', input);
  return input.kind === 'zfs.fill'
    ? text(input.isFull ? 'action.fill' : 'action.free', { pool: input.pool })
    : '';
}
