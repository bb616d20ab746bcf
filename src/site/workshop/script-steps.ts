import type { ScriptLine } from '#course/script/script.ts';
import type { Lang } from '#i18n/language.ts';
import { faultSentence } from '#widgets/workbench/fault-sentence.ts';
import { workshopTexts } from './texts.ts';

/** An instruction on a sheet: text to type, or a sentence that describes another action. */
export type ScriptStep = { readonly typed: string } | { readonly sentence: string };

function stepsOf(line: ScriptLine, lang: Lang): readonly ScriptStep[] {
  const text = workshopTexts(lang);
  switch (line.kind) {
    case 'command':
      return [
        { typed: `root@${line.host}:~# ${line.text}` },
        ...(line.answers ?? []).map(({ to, line: answer }) => ({
          sentence: text('answerTo', { to, answer }),
        })),
      ];
    case 'answer':
      return [{ typed: line.text }];
    case 'fault':
      return [{ sentence: faultSentence(lang, line.fault) }];
    case 'key':
      return [{ sentence: text('press', { key: line.key }) }];
    case 'advance':
      return [{ sentence: text('wait', { seconds: Math.ceil(line.ms / 1000) }) }];
    case 'until':
      return line.conditions.map((condition) => ({ sentence: text('waitUntil', { goal: condition.text }) }));
    default:
      return [];
  }
}

/** Converts a script into instructions for a person. */
export function scriptSteps(script: readonly ScriptLine[], lang: Lang): readonly ScriptStep[] {
  return script.flatMap((line) => stepsOf(line, lang));
}
