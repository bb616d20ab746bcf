/** Compiles a validated exercise file to the plain data that a page needs, in one language. */
import { inLanguage, type Lang } from '#i18n/language.ts';
import { isObject } from '../base/json.ts';
import { HARM_CHECKS } from './checks/harms.ts';
import type { ExerciseFile } from './schema.ts';
import type { Wording } from './sentence.ts';
import type { Texts } from './texts-schema.ts';

export interface CompiledExercise extends Omit<ExerciseFile, 'texts'>, Wording {
  readonly texts: Texts;
  /** The exercise's folder below `labs/`. Undefined for a standalone file. */
  readonly folder?: string | undefined;
}

interface CompileOptions {
  /** All sentence templates of this language. */
  readonly sentences: Wording['sentences'];
  readonly folder?: string | undefined;
}

function withFallback(own: unknown, fallback: unknown): unknown {
  if (!isObject(own) || !isObject(fallback)) return own ?? fallback;
  const keys = new Set([...Object.keys(fallback), ...Object.keys(own)]);
  return Object.fromEntries([...keys].map((key) => [key, withFallback(own[key], fallback[key])]));
}

/**
 * Returns the exercise's texts in a language. A missing text comes from the fallback language, or else from any
 * other.
 */
export function textsIn({ texts = {} }: ExerciseFile, lang: Lang): Texts {
  const { [lang]: own, ...others } = texts;
  return [own, inLanguage(others, lang), ...Object.values(others)].reduce<unknown>(withFallback, {}) as Texts;
}

export function compileExercise(
  file: ExerciseFile,
  lang: Lang,
  { sentences, folder }: CompileOptions,
): CompiledExercise {
  const { texts: _, ...logic } = file;
  // A ticket checks the standard harms without naming them.
  const source = JSON.stringify([logic, logic.variants && Object.keys(HARM_CHECKS)]);
  const isUsed = (key: string) =>
    key === 'not' ||
    (key.startsWith('harm.') && logic.variants !== undefined) ||
    key.startsWith('guest.') ||
    source.includes(key.replace(/^(not|fault)\./, ''));
  const used = Object.entries(sentences).filter(([key]) => isUsed(key));
  return {
    ...logic,
    lang,
    folder,
    texts: textsIn(file, lang),
    sentences: Object.fromEntries(used),
  };
}
