import type { Lang } from '#i18n/language.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { sessionTexts } from './session-texts.ts';

/** Describes a fault in one sentence, such as "PMX1 loses power." */
export function faultSentence(lang: Lang, fault: Fault): string {
  const groups = fault.kind === 'partition' ? fault.groups.map((group) => group.join(', ')).join(' | ') : '';
  return sessionTexts(lang)(`fault.${fault.kind}`, { ...fault, groups });
}
