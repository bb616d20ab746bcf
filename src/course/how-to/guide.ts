/** A guide as the runner sees it: its exercise, and what its page tells the reader to do. */
import type { ExerciseFile, StepFile } from '../exercise/schema.ts';
import { allInstructions, type Outline } from './outline.ts';
import { isReadOnly } from './read-only.ts';
import { fillText, type GuideTemplate, valuesOf } from './template.ts';

export interface Guide extends GuideTemplate, Outline {}

/** A command with its placeholders, and the answers, waits and faults that belong to it. */
export interface Action {
  readonly key: string;
  readonly step: Pick<StepFile, 'id' | 'show' | 'inShell' | 'goals'>;
  readonly script: string;
  /** Undefined for a step that has only faults and waits. */
  readonly command: { readonly host: string; readonly text: string } | undefined;
}

const COMMAND = /^\??\s*([\w{][\w.}-]*)#\s?(.*)$/;

/** Splits a solution before each command but the first. */
function splitSolution(step: Action['step'], solution: string): readonly Action[] {
  const rows = solution.trim().split('\n');
  const starts = rows.flatMap((row, index) => (COMMAND.test(row) ? [index] : []));
  if (starts.length === 0) return [{ key: step.id, step, script: solution, command: undefined }];
  return starts.map((start, index) => {
    const [, host = '', text = ''] = COMMAND.exec(rows[start] ?? '') ?? [];
    const script = rows.slice(index === 0 ? 0 : start, starts[index + 1]).join('\n');
    return { key: `${step.id}/${index}`, step, script, command: { host, text } };
  });
}

/** Whether a command begins with `prefix`, which may be written with placeholders or with the example's names. */
export function beginsWith(template: GuideTemplate, command: string, prefix: string): boolean {
  const example = valuesOf(template);
  return fillText(command, example).startsWith(fillText(prefix, example));
}

/**
 * Returns the actions of a step. Each of the `prefixes` selects the next command that begins with it.
 * @throws RangeError when there is no such step or command.
 */
export function actionsOf(
  template: GuideTemplate,
  id: string,
  prefixes?: readonly string[],
): readonly Action[] {
  const { lab, guide } = template;
  const step = [...lab.steps, ...(guide.steps ?? [])].find((one) => one.id === id);
  if (!step) throw new RangeError(`The exercise '${lab.id}' has no step '${id}'.`);
  const actions = splitSolution(step, step.solution ?? '');
  let rest = actions;
  const pick = (prefix: string): Action => {
    const action = rest.find(({ command }) => command && beginsWith(template, command.text, prefix));
    if (!action)
      throw new RangeError(
        `Step '${id}' of '${lab.id}' has no further command that begins with '${prefix}'.`,
      );
    rest = rest.slice(rest.indexOf(action) + 1);
    return action;
  };
  return prefixes?.map(pick) ?? actions;
}

/** Whether the page's links are its steps. By default they are if all of its commands only read. */
export const leadsOn = (guide: Guide): boolean =>
  guide.guide.leadsOn ??
  allInstructions(guide.instructions)
    .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
    .every(({ command }) => !command || isReadOnly(command.text));

/**
 * Makes a guide of an exercise without the field `guide`. Its page may leave out commands and its solution may show
 * errors, so all steps are played and only their goals count.
 */
export function guideOfLab(lab: ExerciseFile): Guide {
  const steps = lab.steps.map((step) => ({
    ...step,
    solution: [
      step.solution?.replace(/^(?=[\w.-]+#)/gm, '? '),
      ...(step.goals ?? []).map((goal) => `@ until ${goal.id}`),
    ].join('\n'),
  }));
  const instructions = steps.map((step) => ({ kind: 'play', line: 0, step: step.id }) as const);
  return { instructions, lab: { ...lab, steps }, guide: { names: {} }, texts: {} };
}
