/** A guide's exercise is written with placeholders. Filled with the example's names, it is an ordinary lab. */
import { fillShellText, ownValue } from '#i18n/placeholders.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { isObject } from '../base/json.ts';
import type { Problem } from '../exercise/problem.ts';
import type { ExerciseFile } from '../exercise/schema.ts';
import { validateExercise, validateWith } from '../exercise/validate.ts';
import { GUEST_WORDS } from './names.ts';
import { type GuideFile, type GuideValues, guideFields, guideSchema, guideTextFields } from './schema.ts';

export interface GuideTemplate extends GuideFile {
  /** The lab with its placeholders still open. */
  readonly lab: ExerciseFile;
}

/** Fills every string in `data`. A string that is only a placeholder becomes the value, so it can be a number or list. */
export function fillTemplate<T>(data: T, values: GuideValues): T {
  if (typeof data === 'string' && data.includes('{'))
    return (ownValue(values, /^\{(\w+)\}$/.exec(data)?.[1] ?? '') ?? fillText(data, values)) as T;
  if (Array.isArray(data)) return data.map((item: unknown) => fillTemplate(item, values)) as T;
  if (!isObject(data)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, item]) => [key, fillTemplate(item, values)]),
  ) as T;
}

export function fillText(text: string, values: GuideValues): string {
  return text.includes('{') ? fillShellText(text, values) : text;
}

const valuesByOverrides = memoize((guide: GuideFile['guide']) =>
  memoize((overrides): GuideValues => {
    const examples = Object.entries(guide.names).map(([name, { example }]) => [name, example]);
    const own: GuideValues = { ...Object.fromEntries(examples), ...guide.values, ...JSON.parse(overrides) };
    const values = { ...GUEST_WORDS[own.type === 'ct' ? 'ct' : 'vm'], ...own };
    return fillTemplate(values, values);
  }),
);

/** The values of all placeholders: the example's, unless `overrides` has others. A value may refer to other values. */
export const valuesOf = ({ guide }: GuideFile, overrides: GuideValues = {}): GuideValues =>
  valuesByOverrides(guide)(JSON.stringify(overrides));

const without = (data: unknown, fields: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(Object(data)).filter(([key]) => !(key in fields)));

/** Validates an exercise that has a `guide`, and returns it both as a lab and as a template. */
export function validateGuide(
  data: Readonly<Record<string, unknown>>,
):
  | { readonly file: ExerciseFile; readonly template: GuideTemplate }
  | { readonly problems: readonly Problem[] } {
  const guide = validateWith(guideSchema, data);
  if ('problems' in guide) return guide;
  const texts = Object.entries(Object(data.texts)).map(([lang, own]) => [
    lang,
    without(own, guideTextFields),
  ]);
  const lab = { ...without(data, guideFields), texts: Object.fromEntries(texts) };
  const example = validateExercise(fillTemplate(lab, valuesOf(guide.file)));
  return 'problems' in example
    ? example
    : { ...example, template: { ...guide.file, lab: lab as ExerciseFile } };
}
