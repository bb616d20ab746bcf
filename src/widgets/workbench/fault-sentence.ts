import de from '../../../content/i18n/session.de.json' with { type: 'json' };
import en from '../../../content/i18n/session.en.json' with { type: 'json' };
import type { Lang } from '../../i18n/language.ts';
import { textsFor } from '../../i18n/texts.ts';
import type { Fault } from '../../simulator/hardware/types.ts';

/** Describes a fault in one sentence, such as "PMX1 loses power." */
export function faultSentence(lang: Lang, fault: Fault): string {
  const groups = fault.kind === 'partition' ? fault.groups.map((group) => group.join(', ')).join(' | ') : '';
  return textsFor(lang, { de, en })(`fault.${fault.kind}`, { ...fault, groups });
}
