/** Recognises a guide's command in a recording, whichever names the reader filled in. */
import { PLACEHOLDER } from '#course/how-to/fill-command.ts';
import { GUEST_WORDS, isGuestWord } from '#course/how-to/names.ts';
import type { GuideFile } from '#course/how-to/schema.ts';
import { valuesOf } from '#course/how-to/template.ts';

/** A placeholder stands for one word, unless the guide's example has several. */
export function commandPattern(guide: GuideFile, template: string): RegExp {
  const example = valuesOf(guide);
  const parts = template.split(PLACEHOLDER).map((part, at) => {
    if (at % 2 === 0) return RegExp.escape(part);
    if (isGuestWord(part)) return `(?:${GUEST_WORDS.vm[part]}|${GUEST_WORDS.ct[part]})`;
    return String(example[part]).includes(' ') ? '.+' : '\\S+';
  });
  return new RegExp(`^${parts.join('')}$`);
}
