/** Builds the printable script of a live or recorded demo. */
import { chosenIndexes, type DemoPlan } from '../../course/demo/plan.ts';
import { commandOf, type RecordedStep } from '../../course/demo/recording.ts';
import type { Step } from '../../course/exercise/exercise.ts';
import type { Lang } from '../../i18n/language.ts';
import { faultSentence } from '../../widgets/workbench/fault-sentence.ts';
import { actionText } from '../custom/step-action.ts';

interface Action {
  /** The host on which the command runs. Absent for a fault. */
  readonly host?: string | undefined;
  readonly text: string;
}

export interface ScriptStep {
  readonly title: string;
  readonly caption: string;
  readonly actions: readonly Action[];
  readonly result: string | undefined;
  readonly highlight?: string | undefined;
  readonly notes?: string;
}

export function liveScript(steps: readonly Step[], plan: DemoPlan, lang: Lang): readonly ScriptStep[] {
  const chosen = chosenIndexes(steps, plan.steps);
  return steps
    .filter((_, index) => chosen.includes(index))
    .map(({ title, task, solution, verify = [], done, notes }) => ({
      title,
      caption: task,
      actions: [...solution, ...verify].flatMap((line): Action[] => {
        if (line.kind === 'fault') return [{ text: faultSentence(lang, line.fault) }];
        return line.kind === 'command' ? [{ host: line.host, text: line.text }] : [];
      }),
      result: done,
      notes,
    }));
}

/** Builds the script of a recorded demo. Answers to prompts are omitted, because they may be passwords. */
export function recordedScript(steps: readonly RecordedStep[], lang: Lang): readonly ScriptStep[] {
  return steps.map((step) => ({
    title: step.title,
    caption: step.caption,
    actions: [{ host: commandOf(step)?.on, text: actionText(step, lang) }],
    result: step.result,
    highlight: step.highlight,
  }));
}
