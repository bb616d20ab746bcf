/**
 * Lints an exercise file for problems that the schema cannot detect: missing or unused texts, and inconsistent
 * fields.
 */
import { FALLBACK_LANGUAGE } from '#i18n/language.ts';
import { leavesOf, readCheck, type WrittenCheck } from './check.ts';
import { textsIn } from './compile.ts';
import { lintTicket, ticketChecks } from './lint-ticket.ts';
import type { Path, Problem } from './problem.ts';
import type { ExerciseFile, QuestionFile, StepFile } from './schema.ts';
import { suggestion } from './suggestion.ts';
import type { QuestionTexts, StepTexts, Texts } from './texts-schema.ts';

/** A step of the file, and where its texts are. */
interface LocatedStep {
  readonly step: Omit<StepFile, 'id'>;
  readonly path: Path;
  readonly textPath: Path;
  readonly textsOf: (texts: Texts) => StepTexts | undefined;
}

function locatedSteps({ steps, mistake }: ExerciseFile): readonly LocatedStep[] {
  const own = steps.map(
    (step, index): LocatedStep => ({
      step,
      path: ['steps', index],
      textPath: ['steps', step.id],
      textsOf: (texts) => texts.steps?.[step.id],
    }),
  );
  if (!mistake) return own;
  return [
    ...own,
    { step: mistake, path: ['mistake'], textPath: ['mistake'], textsOf: (texts) => texts.mistake },
    {
      step: mistake.wayBack,
      path: ['mistake', 'wayBack'],
      textPath: ['wayBack'],
      textsOf: (texts) => texts.wayBack,
    },
  ];
}

interface LocatedQuestion {
  readonly question: Omit<QuestionFile, 'id'>;
  readonly path: Path;
  readonly textPath: Path;
  readonly textsOf: (texts: Texts) => QuestionTexts | undefined;
}

function questionsOf({ step, path, textPath, textsOf }: LocatedStep): readonly LocatedQuestion[] {
  const asked = (step.questions ?? []).map((question, index) => ({
    question,
    path: [...path, 'questions', index],
    textPath: [...textPath, 'questions', question.id],
    textsOf: (texts: Texts) => textsOf(texts)?.questions?.[question.id],
  }));
  if (!step.predict) return asked;
  return [
    ...asked,
    {
      question: step.predict,
      path: [...path, 'predict'],
      textPath: [...textPath, 'predict'],
      textsOf: (texts: Texts) => textsOf(texts)?.predict,
    },
  ];
}

/** Every check in the file, with its path. */
export function checksOf(
  file: ExerciseFile,
): readonly { readonly check: WrittenCheck; readonly path: Path }[] {
  const named = Object.entries(file.conditions ?? {}).map(([name, check]) => ({
    check,
    path: ['conditions', name],
  }));
  const inSteps = locatedSteps(file).flatMap((part) => [
    ...(['goals', 'guards', 'advice'] as const).flatMap((list) =>
      (part.step[list] ?? []).map((check, index) => ({ check, path: [...part.path, list, index] })),
    ),
    ...questionsOf(part).flatMap(({ question, path }) =>
      Object.entries(question.options ?? {}).flatMap(([id, check]) =>
        typeof check === 'boolean' ? [] : [{ check, path: [...path, 'options', id] }],
      ),
    ),
  ]);
  return [...named, ...inSteps, ...ticketChecks(file)];
}

const idsOf = (list: readonly { readonly id: string }[] = []) => list.map(({ id }) => id);

const customCheckNames = (check: WrittenCheck) =>
  leavesOf(readCheck(check)).flatMap(({ kind, name }) => (kind === 'own' ? [name] : []));

/** The steps that a demo's lists and stages name, but that it does not have. */
function* unknownSteps({ steps, lists = {}, stages = {} }: ExerciseFile): Generator<Problem> {
  const named = [
    ...Object.entries(lists).map(([name, ids]) => ({ path: ['lists', name], ids })),
    ...Object.entries(stages).map(([name, stage]) => ({ path: ['stages', name], ids: stage.steps })),
  ];
  for (const { path, ids } of named)
    for (const id of ids)
      if (!idsOf(steps).includes(id)) yield { path, message: `There is no step '${id}'.` };
}

function* missingTexts(file: ExerciseFile): Generator<Problem> {
  const texts = textsIn(file, FALLBACK_LANGUAGE);
  const need = (found: object | undefined, keys: readonly string[], path: Path, textPath: Path): Problem[] =>
    keys
      .filter((key) => !(found && key in found))
      .map((key) => ({ path, message: `The text '${[...textPath, key].join('.')}' does not exist.` }));
  yield* need(texts, ['title'], ['texts'], []);
  if (file.firstHourSteps) yield* need(texts, ['afterFirstHour'], ['firstHourSteps'], []);
  for (const { check, path } of checksOf(file))
    yield* need(texts.checks, customCheckNames(check), path, ['checks']);
  for (const part of locatedSteps(file)) {
    const { step, path, textPath } = part;
    const own = part.textsOf(texts);
    yield* need(own, file.variants ? ['task'] : ['title', 'task'], path, textPath);
    yield* need(own?.warnings, [...idsOf(step.guards), ...idsOf(step.advice)], path, [
      ...textPath,
      'warnings',
    ]);
    for (const asked of questionsOf(part)) {
      const words = asked.textsOf(texts);
      const { options = {}, errors = {}, pairs = [] } = asked.question;
      yield* need(words, ['question'], asked.path, asked.textPath);
      yield* need(words?.options, Object.keys(options), asked.path, [...asked.textPath, 'options']);
      yield* need(words?.errors, Object.keys(errors), asked.path, [...asked.textPath, 'errors']);
      yield* need(words?.pairs, pairs, asked.path, [...asked.textPath, 'pairs']);
    }
  }
}

function* strayTexts(file: ExerciseFile, lang: string, texts: Texts, isBuiltIn: boolean): Generator<Problem> {
  const stray = (
    found: object | undefined,
    known: readonly string[],
    textPath: Path,
    noun: string,
  ): Problem[] =>
    Object.keys(found ?? {})
      .filter((key) => !known.includes(key))
      .map((key) => ({
        path: ['texts', lang, ...textPath, key],
        message: `There is no ${noun} '${key}' for this text.${suggestion(key, known)}`,
      }));
  yield* stray(texts.steps, idsOf(file.steps), ['steps'], 'step');
  yield* stray(
    texts.checks,
    checksOf(file).flatMap(({ check }) => customCheckNames(check)),
    ['checks'],
    'own check',
  );
  for (const part of locatedSteps(file)) {
    const { step, textPath } = part;
    const own = part.textsOf(texts);
    yield* stray(own?.goals, idsOf(step.goals), [...textPath, 'goals'], 'goal');
    yield* stray(
      own?.warnings,
      [...idsOf(step.guards), ...idsOf(step.advice)],
      [...textPath, 'warnings'],
      'guard or advice',
    );
    yield* stray(own?.questions, idsOf(step.questions), [...textPath, 'questions'], 'question');
    for (const asked of questionsOf(part))
      yield* stray(
        asked.textsOf(texts)?.options,
        Object.keys(asked.question.options ?? {}),
        [...asked.textPath, 'options'],
        'option',
      );
    if (isBuiltIn && own?.goals && file.kind === 'lab' && !step.questions && !step.predict) {
      const message =
        "A lab's goal keeps the sentence of its check, unless that would give away the answer to a question or prediction.";
      yield { path: ['texts', lang, ...textPath, 'goals'], message };
    }
  }
}

function* inconsistencies(file: ExerciseFile, isBuiltIn: boolean): Generator<Problem> {
  const unknown = (
    name: string | undefined,
    known: readonly string[],
    path: Path,
    noun: string,
  ): Problem[] =>
    name === undefined || known.includes(name)
      ? []
      : [{ path, message: `There is no ${noun} '${name}'.${suggestion(name, known)}` }];
  const noCode = 'Only an exercise in the labs folder of the repository may name code in checks.ts.';
  yield* unknown(file.mistake?.at, idsOf(file.steps), ['mistake', 'at'], 'step');
  if (!isBuiltIn)
    for (const { check, path } of checksOf(file))
      if (customCheckNames(check).length > 0) yield { path, message: noCode };
  for (const part of locatedSteps(file)) {
    const { step, path } = part;
    for (const [index, { goal }] of (step.advice ?? []).entries())
      yield* unknown(goal, idsOf(step.goals), [...path, 'advice', index], 'goal');
    for (const [index, command] of (step.inShell ?? []).entries())
      if (!step.solution?.includes(command))
        yield { path: [...path, 'inShell', index], message: `The solution has no command '${command}'.` };
    for (const asked of questionsOf(part))
      if (asked.question.computed && !isBuiltIn) yield { path: asked.path, message: noCode };
    if (file.kind !== 'demo' && !step.goals?.length && !step.questions?.length)
      yield { path, message: 'A step needs goals or questions.' };
    for (const field of ['verify', 'showClicked', 'view', 'milestone', 'outage'] as const)
      if (file.kind !== 'demo' && step[field] !== undefined)
        yield { path: [...path, field], message: `Only the steps of a demo have '${field}'.` };
    if (step.setup !== undefined && (file.kind !== 'lab' || !file.start))
      yield { path: [...path, 'setup'], message: "Only the steps of a lab with a cluster have 'setup'." };
    if (!file.start && !file.layout && (step.goals || step.solution || step.predict))
      yield { path, message: "Goals, solutions and predictions need a cluster. Add 'start'." };
  }
}

export function lintExercise(file: ExerciseFile, isBuiltIn: boolean): readonly Problem[] {
  const strays = Object.entries(file.texts ?? {}).flatMap(([lang, texts]) => [
    ...strayTexts(file, lang, texts, isBuiltIn),
  ]);
  return [
    ...inconsistencies(file, isBuiltIn),
    ...unknownSteps(file),
    ...missingTexts(file),
    ...lintTicket(file, textsIn(file, FALLBACK_LANGUAGE)),
    ...strays,
  ];
}
