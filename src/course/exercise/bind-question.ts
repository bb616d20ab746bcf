/**
 * Converts a question from an exercise file to the question bank's shape, so that it is asked and graded in the same
 * way.
 */
import type { Lang } from '#i18n/language.ts';
import { fillShellText } from '#i18n/placeholders.ts';
import type { LocalQuestion } from '../quiz/local-question.ts';
import { predicateOf, readCheck } from './check.ts';
import type { ComputedAnswer, ExerciseCode, Prediction, Question, World } from './exercise.ts';
import type { QuestionFile } from './schema.ts';
import type { QuestionTexts } from './texts-schema.ts';

const DECIMALS_MAX = 12;

/** Rounds to as few decimals as possible while changing the value by at most a tenth of the tolerance. */
function roundWithinTolerance(value: number, tolerance: number): number {
  for (let decimals = 0; decimals < DECIMALS_MAX; decimals++) {
    const rounded = Number(value.toFixed(decimals));
    if (Math.abs(rounded - value) <= tolerance / 10) return rounded;
  }
  return value;
}

function compute(
  name: string | undefined,
  code: ExerciseCode,
  lang: Lang,
  world: World | undefined,
): ComputedAnswer {
  if (name === undefined) return {};
  const answer = code.results?.[name]?.(lang) ?? (world && code.answers?.[name]?.(lang, world));
  if (!answer) throw new RangeError(`checks.ts exports no ${world ? 'answer' : 'result'} '${name}'.`);
  return answer;
}

function optionTexts(texts: QuestionTexts, id: string): { readonly text: string; readonly why: string } {
  const option = texts.options?.[id] ?? id;
  const { text, why = texts.why ?? '' } = typeof option === 'string' ? { text: option } : option;
  return { text, why };
}

export function bindQuestion(
  file: QuestionFile,
  texts: QuestionTexts,
  code: ExerciseCode,
  lang: Lang,
): Question {
  const { id, options, pairs, unit = '' } = file;
  const text = texts.question ?? '';
  const ask = (world?: World): LocalQuestion => {
    const computed = compute(file.computed, code, lang, world);
    const fillValues = (template = '') => fillShellText(template, computed.values ?? {});
    const common = { id, lesson: '', anchor: '', question: text };
    if (pairs) {
      const matched = pairs.flatMap((pair) => texts.pairs?.[pair] ?? []);
      return { ...common, type: 'match', pairs: matched, why: fillValues(texts.why) };
    }
    if (options) {
      const shown = Object.entries(options).map(([option, rule]) => {
        const words = optionTexts(texts, option);
        const holds =
          typeof rule === 'boolean' ? rule : world !== undefined && predicateOf(readCheck(rule), code)(world);
        return {
          text: fillValues(words.text),
          why: fillValues(words.why),
          right: computed.right?.includes(option) ?? holds,
        };
      });
      return { ...common, type: file.multiple ? 'multiple' : 'single', options: shown };
    }
    const { value = Number.NaN, tolerance = 0, errors = {} } = { ...file, ...computed };
    const typical = Object.entries(errors)
      .filter(([, wrong]) => Math.abs(wrong - value) > tolerance)
      .map(([error, wrong]) => ({ value: wrong, why: fillValues(texts.errors?.[error]) }));
    return {
      ...common,
      type: 'numeric',
      value: roundWithinTolerance(value, tolerance),
      unit,
      tolerance,
      why: fillValues(texts.why),
      typical,
    };
  };
  return { id, text, ask };
}

export function bindPrediction(
  file: Omit<QuestionFile, 'id'>,
  texts: QuestionTexts,
  code: ExerciseCode,
  lang: Lang,
): Prediction {
  const options = Object.keys(file.options ?? {}).map((id) => ({ id, text: optionTexts(texts, id).text }));
  return { ...bindQuestion({ ...file, id: 'predict' }, texts, code, lang), options };
}
