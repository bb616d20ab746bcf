/** Makes a compiled exercise playable: fills its placeholders, parses its scripts and connects its checks. */

import { fillShellText } from '#i18n/placeholders.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { isObject } from '../base/json.ts';
import { withLazyFields } from '../base/lazy-fields.ts';
import { formatFault, parseFault, parseSpan } from '../script/directives.ts';
import {
  type FindCondition,
  parseSetup,
  parseSolution,
  ScriptError,
  type ScriptLine,
  scriptEntries,
} from '../script/script.ts';
import type { Start } from '../start/start.ts';
import { bindPrediction, bindQuestion } from './bind-question.ts';
import { type Check, predicateOf, readCheck, type WrittenCheck, wrongHostDetector } from './check.ts';
import type { CompiledExercise } from './compile.ts';
import type { Exercise, ExerciseCode, Goal, Step, Values } from './exercise.ts';
import { type Path, withErrorPath } from './problem.ts';
import type { StepFile } from './schema.ts';
import { faultLabel, sentenceOf, type Wording } from './sentence.ts';
import type { StepTexts } from './texts-schema.ts';

const DEFAULT_TIMEOUT = '5m';
const TIMEOUT_MS_MAX = 3_600_000;

interface Scope extends Wording {
  readonly code: ExerciseCode;
  readonly conditions: readonly Goal[];
}

/** Fills the placeholders of every string in `data`. */
export function fillStrings<T>(data: T, values: Values): T {
  if (typeof data === 'string') return fillShellText(data, values) as T;
  if (Array.isArray(data)) return data.map((item: unknown) => fillStrings(item, values)) as T;
  if (!isObject(data)) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, fillStrings(value, values)]),
  ) as T;
}

/** Returns the context needed to bind an exercise's checks: its language, sentence templates and custom code. */
export function scopeOf({ lang, texts, sentences }: CompiledExercise, code: ExerciseCode): Scope {
  const own = Object.entries(texts.checks ?? {}).map(([name, sentence]) => [`own.${name}`, sentence]);
  return { lang, code, conditions: [], sentences: { ...sentences, ...Object.fromEntries(own) } };
}

/** Turns written checks into goals. A goal's text comes from `texts`, or else is generated from its check. */
export function bindGoals(
  files: readonly (WrittenCheck & { readonly id: string })[],
  texts: StepTexts['goals'],
  scope: Scope,
): readonly Goal[] {
  const checks = files.map((file) => ({ id: file.id, check: readCheck(file) }));
  // Built lazily, because a page shows only one step's sentences.
  const sentence = memoize((check: Check) => ({ text: sentenceOf(check, scope) }));
  return checks.map(({ id, check }) => ({
    id,
    get text(): string {
      return texts?.[id] ?? sentence(check).text;
    },
    isMet: predicateOf(check, scope.code),
    elsewhere: wrongHostDetector(
      check,
      checks.map((other) => other.check),
    ),
  }));
}

export const conditionFinder =
  (goals: readonly Goal[]): FindCondition =>
  (name) =>
    goals.find(({ id }) => id === name);

/** Converts an entry of a step's `show` to a regular expression. */
export function patternOf(text: string): RegExp {
  const literal = (part: string) => part.replace(/[$()+.?[\\\]^{|}]/g, '\\$&').replace(/\s+/g, '\\s+');
  const [, start = '', middle = '', end = ''] = /^(\^?)(.*?)(\$?)$/s.exec(text) ?? [];
  return new RegExp(start + middle.split('*').map(literal).join('.*') + end);
}

function limitedSpan(text: string): number {
  const ms = parseSpan(text);
  if (ms > TIMEOUT_MS_MAX) throw new RangeError('The longest time allowed here is 1h.');
  return ms;
}

/**
 * Converts a line of a step's setup to an input. A command runs in a separate session, so that no terminal shows it.
 */
function setupInput(line: ScriptLine): Input {
  if (line.kind === 'fault') return { kind: 'hardware.fault', fault: line.fault };
  if (line.kind === 'advance' && line.ms <= TIMEOUT_MS_MAX) return { kind: 'advance', ms: line.ms };
  if (line.kind === 'command' && !line.answers?.length && !line.stopWhen)
    return { kind: 'shell.request', host: line.host, line: line.text };
  throw new ScriptError("A step's setup takes only commands, '@ fault' and '@ advance' up to 1h.", line.row);
}

const SCRIPTED_FIELDS = [
  'goals',
  'solution',
  'setup',
  'verify',
  'guards',
  'advice',
  'buttons',
  'show',
  'showClicked',
] as const;

/** Binds the fields of a step that take time: its scripts, checks and patterns. */
function bindScriptedFields(
  file: StepFile,
  texts: StepTexts,
  scope: Scope,
  path: Path,
): Pick<Step, (typeof SCRIPTED_FIELDS)[number]> {
  const { advice = [] } = file;
  const goals = withErrorPath([...path, 'goals'], () => bindGoals(file.goals ?? [], texts.goals, scope));
  const solution = withErrorPath([...path, 'solution'], () =>
    parseSolution(file.solution ?? '', conditionFinder([...goals, ...scope.conditions])),
  );
  const faults =
    file.buttons ?? solution.flatMap((line) => (line.kind === 'fault' ? [formatFault(line.fault)] : []));
  return {
    goals,
    solution,
    setup: withErrorPath([...path, 'setup'], () =>
      parseSolution(file.setup ?? '', conditionFinder([])).map(setupInput),
    ),
    verify: withErrorPath([...path, 'verify'], () =>
      parseSolution(file.verify ?? '', conditionFinder(scope.conditions)),
    ),
    guards: withErrorPath([...path, 'guards'], () => bindGoals(file.guards ?? [], texts.warnings, scope)),
    advice: withErrorPath([...path, 'advice'], () => bindGoals(advice, texts.warnings, scope)).map(
      (one, index) => ({
        ...one,
        goal: advice[index]?.goal,
      }),
    ),
    buttons: [...new Set(faults)].map((words, index) => {
      const fault = withErrorPath([...path, 'buttons', index], () => parseFault(words));
      return { fault, label: texts.buttons?.[words] ?? faultLabel(fault, scope) };
    }),
    show: (file.show ?? []).map(patternOf),
    showClicked: file.showClicked?.map(patternOf),
  };
}

function bindStep(file: StepFile, texts: StepTexts = {}, scope: Scope, path: Path): Step {
  const { id, wait, timeout = DEFAULT_TIMEOUT, predict } = file;
  const { code, lang } = scope;
  const step = {
    id,
    clock: file.clock,
    hidesPath: file.hidesPath,
    inShell: file.inShell,
    title: texts.title ?? id,
    task: texts.task ?? '',
    done: texts.done ?? '',
    notes: texts.notes ?? '',
    view: file.view,
    isMilestone: file.milestone,
    showsOutage: file.outage,
    chapter: texts.chapter,
    idea: texts.idea,
    alreadyDone: texts.alreadyDone,
    lesson: file.lesson,
    hints: texts.hints ?? [],
    prediction: predict && bindPrediction(predict, texts.predict ?? {}, code, lang),
    questions: (file.questions ?? []).map((one) =>
      bindQuestion(one, texts.questions?.[one.id] ?? {}, code, lang),
    ),
    timeoutMs: withErrorPath([...path, 'timeout'], () => limitedSpan(timeout)),
    waitMs: wait === undefined ? undefined : withErrorPath([...path, 'wait'], () => limitedSpan(wait)),
  };
  return withLazyFields(step, SCRIPTED_FIELDS, () => bindScriptedFields(file, texts, scope, path));
}

/**
 * Returns the exercise's Start. A built-in lab's setup is included by reference, which keeps links short; any other
 * setup is included line by line. So is that of a guide's lab, because its released runs hold the lines.
 */
function startOf({ id, kind, folder, revision = 1, start }: CompiledExercise): Start | undefined {
  if (!start) return undefined;
  const { setup, ...rest } = start;
  if (setup === undefined) return rest;
  const isReferenced = kind === 'lab' && folder !== undefined && !folder.startsWith('how-to/');
  if (!isReferenced) return { ...rest, setup: scriptEntries(setup.trimEnd()) };
  return { ...rest, setup: [revision > 1 ? { lab: id, revision } : { lab: id }] };
}

function bindSetups(
  { start, earlierSetups = {}, revision = 1 }: CompiledExercise,
  scope: Scope,
): Exercise['setups'] {
  const parse = (script: string, path: Path): readonly ScriptLine[] =>
    withErrorPath(path, () => parseSetup(scriptEntries(script), conditionFinder(scope.conditions)));
  const earlier = Object.entries(earlierSetups).map(([number, script]) => [
    number,
    parse(script, ['earlierSetups', number]),
  ]);
  return { ...Object.fromEntries(earlier), [revision]: parse(start?.setup ?? '', ['start', 'setup']) };
}

/**
 * Like `bindExercise`, for an exercise that the build has checked. It binds the setups and each step's scripts and
 * checks when they are first read, because a page needs only one step to start.
 */
export function bindCheckedExercise(
  compiled: CompiledExercise,
  code: ExerciseCode = {},
  values: Values = {},
): Exercise {
  const { sentences, ...rest } = compiled;
  const allValues = { ...code.values?.(compiled.lang), ...values };
  const data = Object.keys(allValues).length > 0 ? { ...fillStrings(rest, allValues), sentences } : compiled;
  const { id, kind, lesson, minutes, view, needsNewest, guided, tool, lang, texts, mistake } = data;
  const bare = scopeOf(data, code);
  const conditions = Object.entries(data.conditions ?? {}).map(([name, check]) => ({ ...check, id: name }));
  const scope = { ...bare, conditions: withErrorPath(['conditions'], () => bindGoals(conditions, {}, bare)) };
  const steps = data.steps.map((step, index) =>
    bindStep(step, texts.steps?.[step.id], scope, ['steps', index]),
  );
  const exercise = {
    id,
    kind,
    lesson,
    minutes,
    view,
    needsNewest,
    guided,
    tool,
    lang,
    steps,
    title: texts.title ?? id,
    intro: texts.intro ?? '',
    onHardware: texts.onHardware,
    firstHour: data.firstHourSteps && { steps: data.firstHourSteps, text: texts.afterFirstHour ?? '' },
    revision: data.revision ?? 1,
    start: startOf(data),
    backups: data.backups,
    releasedSteps: data.releasedSteps ?? steps.map((step) => step.id),
    mistake: mistake && {
      at: mistake.at,
      step: bindStep({ ...mistake, id: 'mistake' }, texts.mistake, scope, ['mistake']),
      wayBack: bindStep({ ...mistake.wayBack, id: 'way-back' }, texts.wayBack, scope, ['mistake', 'wayBack']),
    },
  };
  return withLazyFields(exercise, ['setups'], () => ({ setups: bindSetups(data, scope) }));
}

/**
 * Builds the playable exercise. `values` fills placeholders that are known only at run time, such as the names of a
 * drill's case.
 * @throws ExerciseError for a script that cannot be parsed or a name that does not exist.
 */
export function bindExercise(compiled: CompiledExercise, code?: ExerciseCode, values?: Values): Exercise {
  const exercise = bindCheckedExercise(compiled, code, values);
  // Copying reads every lazy field, so that errors surface here.
  const steps = exercise.steps.map((step) => ({ ...step }));
  const whole = { ...exercise, steps };
  const { mistake } = whole;
  if (!mistake) return whole;
  return { ...whole, mistake: { ...mistake, step: { ...mistake.step }, wayBack: { ...mistake.wayBack } } };
}
