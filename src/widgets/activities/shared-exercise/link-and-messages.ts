/** Builds the link to a shared exercise, and the error and warning messages for its file. */

import type { YamlWarning } from '#course/exercise/yaml-warnings.ts';
import { packFile } from '#course/files/packed.ts';
import type { StandaloneProblem } from '#course/make-exercise/standalone-exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { fileProblemText } from '../../ui/files/texts.ts';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { EXERCISE_PART, sharedTexts } from './texts.ts';

/** Returns the link that opens an exercise, without the origin. `text` is the content of the exercise file. */
export function exerciseLink(lang: Lang, text: string): string {
  return pagePath(lang, 'exercise') + fragmentTo(EXERCISE_PART, { file: packFile(text) });
}

export function exerciseProblemText(lang: Lang, refusal: StandaloneProblem): string {
  const text = sharedTexts(lang);
  if (refusal.problem === 'demo') return text('demo');
  if (refusal.problem !== 'exercise') return fileProblemText(lang, 'exercise', refusal);
  const { cause, line, field, message } = refusal;
  return `${text(`problem.${cause}`, { line, field })} ${text('problem.detail', { message })}`;
}

/** Formats an exercise file's YAML warnings: one sentence per cause, with the affected line numbers. */
export function exerciseWarningTexts(lang: Lang, warnings: readonly YamlWarning[]): readonly string[] {
  return [...Map.groupBy(warnings, ({ cause }) => cause)].map(([cause, found]) =>
    sharedTexts(lang)(`warning.${cause}`, { line: found.map(({ line }) => line).join(', ') }),
  );
}
