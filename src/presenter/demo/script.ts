/** Describes a live or recorded demo for the print view: its steps as text, and which of them get a still. */
import lists from 'virtual:exercise-demo-lists';
import { chosenIndexes, type DemoPlan } from '#course/demo/plan.ts';
import { commandOf, playableSteps, type RecordedStep } from '#course/demo/recording.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { faultSentence } from '#widgets/workbench/fault-sentence.ts';
import { actionText } from '../custom/step-action.ts';
import { hasStillTexts, printTexts } from './print-texts.ts';

export interface Action {
  /** The host on which the command runs. Absent for a fault. */
  readonly host?: string | undefined;
  readonly text: string;
}

export interface ScriptStep {
  /** The position among all steps of the demo, including those that the deck leaves out. */
  readonly index: number;
  readonly step: Step;
  readonly actions: readonly Action[];
  /** Set if the step is printed as a slide of its own. */
  readonly still: { readonly title: string; readonly caption: string } | undefined;
}

/** The live demo's decisive steps, the most important first. Their captions need no other step to make sense. */
const DECISIVE_STEPS = lists.stills ?? [];

/** A demo with up to this many steps gets a still of each. */
const SHORT_DEMO = 6;
/** A longer selection from the live demo gets as many stills as a short demo, or one for this many steps. */
const STEPS_PER_STILL = 3;

const ownWords = ({ title, task, done = '' }: Step) => ({ title, caption: `${task} ${done}`.trim() });

function liveWords(step: Step, lang: Lang): ScriptStep['still'] {
  const text = printTexts(lang);
  const { id } = step;
  return hasStillTexts(id, lang)
    ? { title: text(`${id}.title`), caption: text(`${id}.caption`) }
    : ownWords(step);
}

function liveActions({ solution, verify = [] }: Step, lang: Lang): readonly Action[] {
  return [...solution, ...verify].flatMap((line): Action[] => {
    if (line.kind === 'fault') return [{ text: faultSentence(lang, line.fault) }];
    return line.kind === 'command' ? [{ host: line.host, text: line.text }] : [];
  });
}

/** Returns those of the ids that get a still. The last step always does, because it shows how the demo ends. */
function idsWithStill(ids: readonly string[]): readonly string[] {
  if (ids.length <= SHORT_DEMO) return ids;
  const decisive = DECISIVE_STEPS.filter((id) => ids.includes(id));
  const count = Math.max(SHORT_DEMO, Math.ceil(ids.length / STEPS_PER_STILL));
  // A selection with few decisive steps is filled up with evenly spaced ones.
  const spaced = ids.filter((_, at) => (ids.length - 1 - at) % STEPS_PER_STILL === 0);
  return [...new Set([...ids.slice(-1), ...decisive, ...spaced])].slice(0, count);
}

export function liveScript(steps: readonly Step[], plan: DemoPlan, lang: Lang): readonly ScriptStep[] {
  const indexes = chosenIndexes(steps, plan.steps);
  const chosen = [...steps.entries()].filter(([index]) => indexes.includes(index));
  const withStill = idsWithStill(chosen.map(([, { id }]) => id));
  return chosen.map(([index, step]) => ({
    index,
    step,
    actions: liveActions(step, lang),
    still: withStill.includes(step.id) ? liveWords(step, lang) : undefined,
  }));
}

/**
 * In a long recording, faults and the steps that its author has commented on get a still. Answers to prompts are
 * omitted, because they may be passwords.
 */
export function recordedScript(steps: readonly RecordedStep[], lang: Lang): readonly ScriptStep[] {
  return steps.flatMap((recorded, index) => {
    const host = commandOf(recorded)?.on;
    const isDecisive = !host || recorded.caption || recorded.result || recorded.highlight;
    const hasStill = steps.length <= SHORT_DEMO || isDecisive || index === steps.length - 1;
    return playableSteps([recorded]).map((step) => ({
      index,
      step,
      actions: [{ host, text: actionText(recorded, lang) }],
      still: hasStill ? ownWords(step) : undefined,
    }));
  });
}
