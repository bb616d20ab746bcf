/** Writes a recorded exercise as a file, and changes the texts or the id of an existing one. */
import { Document, isMap, visit } from 'yaml';
import type { Lang } from '#i18n/language.ts';
import { isObject, parseJson } from '../base/json.ts';
import type { WrittenCheck } from '../exercise/check.ts';
import { textsIn } from '../exercise/compile.ts';
import { readYaml } from '../exercise/read.ts';
import type { ExerciseFile } from '../exercise/schema.ts';
import { editYaml } from './edit-yaml.ts';
import { goalKey } from './goal-key.ts';
import type { RecordedExercise } from './record.ts';

const ID_LENGTH_MAX = 50;
const UMLAUTS: Readonly<Record<string, string>> = { ä: 'ae', ö: 'oe', ü: 'ue', ß: 'ss' };

export interface StepFormTexts {
  readonly title: string;
  readonly task: string;
  /** One hint per line. */
  readonly hints: string;
  /** The trainer's wording of goals, by `goalKey`. */
  readonly goals?: Readonly<Record<string, string>> | undefined;
}

/** The texts that the trainer enters in the form. */
export interface FormTexts {
  readonly title: string;
  readonly steps: readonly StepFormTexts[];
}

export interface Choices {
  readonly id: string;
  readonly kind: 'lab' | 'drill';
  readonly lang: Lang;
  readonly words: FormTexts;
  /** The checks that the trainer chose as goals, by step index. */
  readonly goals: readonly (readonly WrittenCheck[])[];
}

/** Derives an id that is not in `taken` from a title or another id. */
export function uniqueExerciseId(title: string, taken: readonly string[]): string {
  const slug = title
    .toLowerCase()
    .replace(/[äöüß]/g, (letter) => UMLAUTS[letter] ?? letter)
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/[^a-z\d]+/g, '-')
    .replace(/^[^a-z]+/, '')
    .slice(0, ID_LENGTH_MAX)
    .replace(/-$/, '');
  const base = slug === '' ? 'exercise' : slug;
  let id = base;
  for (let number = 2; taken.includes(id); number++) id = `${base}-${number}`;
  return id;
}

function stringify(data: unknown): string {
  const document = new Document(data, { aliasDuplicateObjects: false });
  visit(document, {
    Pair(_, { key, value }) {
      if (String(key) !== 'goals') return;
      visit(value as Parameters<typeof visit>[0], {
        Pair: (__, goal) => {
          if (isMap(goal.value)) goal.value.flow = true;
        },
      });
    },
  });
  return document.toString({ lineWidth: 0, blockQuote: 'literal' });
}

function stepTexts({ title, task, hints }: StepFormTexts, exerciseTitle: string) {
  const lines = hints
    .split('\n')
    .map((hint) => hint.trim())
    .filter(Boolean);
  return {
    title: title.trim() || exerciseTitle,
    task: task.trim(),
    hints: lines.length > 0 ? lines : undefined,
  };
}

interface WrittenStep {
  readonly id: string;
  readonly goals?: readonly (WrittenCheck & { readonly id: string })[] | undefined;
}

/** Returns the reworded goals by id. An id without a text maps to undefined, which removes it from an existing file. */
function goalTexts(goals: WrittenStep['goals'] = [], { goals: wordings = {} }: StepFormTexts) {
  const texts = goals.map((goal) => [goal.id, wordings[goalKey(goal)]?.trim() || undefined] as const);
  return texts.some(([, text]) => text) ? Object.fromEntries(texts) : undefined;
}

const fieldsOf = (value: unknown) => (isObject(value) ? value : {});

/** Merges the form's texts into the data, keeping other languages and texts that the form does not show. */
function withFormTexts(
  data: Readonly<Record<string, unknown>>,
  written: readonly WrittenStep[],
  lang: string,
  words: FormTexts,
) {
  const { texts, ...logic } = data;
  const own = fieldsOf(fieldsOf(texts)[lang]);
  const title = words.title.trim();
  const steps = words.steps.map((step, index) => {
    const { id = '', goals: checks } = written[index] ?? {};
    const before = fieldsOf(fieldsOf(own.steps)[id]);
    const { hints } = before;
    // The form cannot tell a hint of two lines from two hints.
    const keepsHints =
      Array.isArray(hints) && hints.map((hint) => String(hint).trim()).join('\n') === step.hints;
    const goals = goalTexts(checks, step);
    return [id, { ...before, ...stepTexts(step, title), ...(keepsHints && { hints }), goals }];
  });
  const hasBraces = !logic.variants && /\{\w+\}/.test(JSON.stringify(words));
  return {
    ...logic,
    ...(hasBraces ? { literalBraces: true } : {}),
    texts: { ...fieldsOf(texts), [lang]: { ...own, title, steps: Object.fromEntries(steps) } },
  };
}

export function writeExercise(
  { start, backups, steps }: RecordedExercise,
  { id, kind, lang, words, goals }: Choices,
): string {
  const written = steps.map(({ solution, timeout }, index) => ({
    id: `step-${index + 1}`,
    timeout,
    solution,
    goals: goals[index]?.map((check, at) => ({ id: `goal-${at + 1}`, ...check })),
  }));
  const data = { format: 'quorate-exercise', version: 1, id, kind, start, backups, steps: written };
  return stringify(
    withFormTexts(data, written, lang, { ...words, steps: words.steps.slice(0, steps.length) }),
  );
}

export function formTextsOf(file: ExerciseFile, lang: Lang): FormTexts {
  const { title = '', steps = {} } = textsIn(file, lang);
  return {
    title,
    steps: file.steps.map(({ id, goals = [] }) => {
      const own = steps[id] ?? {};
      // A single step has no heading of its own and follows the exercise's title.
      const heading = file.steps.length === 1 && own.title === title ? '' : own.title;
      const wordings = goals.flatMap((goal) => {
        const text = own.goals?.[goal.id];
        return text === undefined ? [] : [[goalKey(goal), text] as const];
      });
      return {
        title: heading ?? '',
        task: own.task ?? '',
        hints: (own.hints ?? []).join('\n'),
        goals: wordings.length > 0 ? Object.fromEntries(wordings) : undefined,
      };
    }),
  };
}

/** Applies a change to a file's data and returns the new text. YAML keeps its comments; JSON is converted to YAML. */
function rewrite(text: string, change: (data: Readonly<Record<string, unknown>>) => object): string {
  const { data, document } = readYaml(text);
  const changed = change(fieldsOf(data));
  return parseJson(text.trim()) === null ? editYaml(document, changed) : stringify(changed);
}

/**
 * Replaces the texts in a file. `file` is the parsed `text`. A single-language file keeps its language, regardless of
 * the page's.
 */
export function rewriteTexts(text: string, file: ExerciseFile, lang: Lang, words: FormTexts): string {
  const [only, other] = Object.keys(file.texts ?? {});
  return rewrite(text, (data) => withFormTexts(data, file.steps, only && !other ? only : lang, words));
}

export function rewriteId(text: string, id: string): string {
  return rewrite(text, (data) => ({ ...data, id }));
}
