/** Messages about shared files and links. */
import de from '#content/i18n/files.de.json' with { type: 'json' };
import en from '#content/i18n/files.en.json' with { type: 'json' };
import type { FileKind, FileProblem } from '#course/files/problem.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const fileTexts = (lang: Lang) => textsFor(lang, { de, en });

export function fileProblemText(lang: Lang, expected: FileKind, refusal: FileProblem): string {
  const text = fileTexts(lang);
  return text(refusal.problem, {
    ...refusal,
    expected: text(`kind.${expected}`),
    ...('found' in refusal && { found: text(`kind.${refusal.found}`) }),
    ...('bytesMax' in refusal && { megabytes: (refusal.bytesMax / 1e6).toLocaleString(lang) }),
  });
}
