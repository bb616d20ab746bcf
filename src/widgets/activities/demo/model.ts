/** The demo's playback status, and the layout and messages derived from it. */

import type { DemoLayout } from '#course/demo/plan.ts';
import type { HandBackResult, PlayerSnapshot, PlayerState } from '#course/demo/player.ts';
import { typedCommands } from '#course/demo/typed-commands.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { PowerCut } from '#course/exercise/facts/power-cut.ts';
import type { ScriptFailure } from '#course/script/run.ts';
import type { ShellReason } from '#course/web-interface/shell-reasons.ts';
import { inLanguage, type Lang, LOCALES } from '#i18n/language.ts';
import type { Texts } from '#i18n/texts.ts';
import type { InputMode } from '../../workbench/input-mode.ts';
import type { DemoText } from './texts.ts';

/** The phase of the displayed step: waiting to start, running, or showing its result. */
export type Phase = 'ready' | 'running' | 'done';

/** The position and state of playback. `asleep` means that the script has not loaded yet. */
export interface PlaybackStatus {
  readonly state: PlayerState | { readonly kind: 'asleep' | 'seeking' };
  /** The step that is running or comes next. */
  readonly stepIndex: number;
  readonly phase: Phase;
  readonly form: InputMode;
  /** The reason why click mode is currently using the terminal. */
  readonly shellReason?: ShellReason | undefined;
  /** Where the output of the step on the screen begins in `world.output`. */
  readonly outputFrom: number;
  /** The unmet goals that kept the script from resuming after the viewer had operated the cluster; absent otherwise. */
  readonly astray?: Extract<HandBackResult, { kind: 'astray' }>;
  readonly powerCut?: PowerCut;
}

/** The state that another window needs to mirror playback and continue it. Older stored talks lack some fields. */
export interface PlaybackSnapshot {
  readonly play: Pick<PlaybackStatus, 'state' | 'stepIndex'> & Partial<PlaybackStatus>;
  readonly memory: PlayerSnapshot;
}

export const NOT_LOADED_STATUS: PlaybackStatus = {
  state: { kind: 'asleep' },
  stepIndex: 0,
  phase: 'ready',
  form: 'type',
  outputFrom: 0,
};

/** Returns the index of the displayed step. A finished step stays on the screen until the next one starts. */
export function shownIndex({ stepIndex, phase }: Pick<PlaybackStatus, 'stepIndex' | 'phase'>): number {
  return phase === 'done' ? stepIndex - 1 : stepIndex;
}

/** Whether a playback position is valid for the chosen steps. One stored with a different selection may not be. */
export function fitsChosenSteps(
  play: Pick<PlaybackStatus, 'state' | 'stepIndex' | 'phase'>,
  chosen: readonly number[],
): boolean {
  const { kind } = play.state;
  const isAtEnd = chosen.every((index) => index < play.stepIndex);
  if (kind === (isAtEnd ? 'paused' : 'finished')) return false;
  return chosen.includes(shownIndex(play));
}

/**
 * Returns a step's one-based number among the shown steps. A skipped step, which needs a number only if it fails,
 * gets that of the next shown step.
 */
export function stepNumber(index: number, chosen: readonly number[]): number {
  return chosen.filter((one) => one < index).length + 1;
}

export function isLoading({ state }: PlaybackStatus): boolean {
  return state.kind === 'asleep' || state.kind === 'seeking';
}

/** Whether the demo is waiting to start with the step at index `first`. */
export function isAtStart(play: PlaybackStatus, first: number | undefined): boolean {
  return play.stepIndex === first && play.phase === 'ready' && !isOffScript(play);
}

/** Whether playback has left the script, because the viewer took control or a step failed. */
export function isOffScript({ state }: PlaybackStatus): boolean {
  return state.kind === 'taken-over' || state.kind === 'failed';
}

/** Whether the step's result is shown, which requires the cluster to be as the step left it. */
export function showsResult(play: PlaybackStatus): boolean {
  return play.phase === 'done' && !isOffScript(play) && !isLoading(play);
}

/** Whether the step runs commands. Other steps are visible only in the cluster picture. */
export function hasCommands(step: Step | undefined): boolean {
  return step?.solution.some(({ kind }) => kind === 'command') ?? false;
}

/**
 * Chooses what has the stage: the picture, or the terminal with the picture (`both`) or without it. The picture has
 * it before a step, while nothing is typed, and with the figures of the outage. `chosen` is a deck's own choice.
 */
export function layoutOf(step: Step | undefined, play: PlaybackStatus, chosen?: DemoLayout): DemoLayout {
  if (!step || isLoading(play) || (play.phase === 'done' && step.showsOutage)) return 'picture';
  const hasOutput = { ready: false, running: hasCommands(step), done: typedCommands(step).length > 0 };
  return chosen ?? (hasOutput[play.phase] ? 'both' : 'picture');
}

/**
 * The texts of the unmet goals. A talk saved by version 0.2.0 instead has sentences about what is wrong, in both
 * languages.
 */
type Reasons = readonly (string | Readonly<Record<string, string>>)[];

function reasonsText(text: Texts<DemoText>, lang: Lang, reasons: Reasons): string {
  const legacyTexts = reasons.flatMap((reason) =>
    typeof reason === 'string' ? [] : [inLanguage(reason, lang)],
  );
  return legacyTexts.length > 0 ? legacyTexts.join(' ') : text('expected', { goals: reasons.join('; ') });
}

function failureText(text: Texts<DemoText>, lang: Lang, failure: ScriptFailure): string {
  switch (failure.kind) {
    case 'check':
      return text('checkFailed', { reasons: reasonsText(text, lang, failure.reasons) });
    case 'question':
      return text('questionFailed', { session: failure.session, question: failure.question.trim() });
    case 'timeout':
      return text('timeoutFailed', { line: failure.line });
    case 'exit':
      return text('exitFailed', { line: failure.line, code: failure.code });
    case 'no-terminal':
      return text('noTerminal', { session: failure.session });
  }
}

/** Explains why the script is not running; undefined if nothing blocks it. */
export function noticeOf(
  text: Texts<DemoText>,
  lang: Lang,
  { state, astray }: PlaybackStatus,
): string | undefined {
  if (astray?.hostsDown?.length)
    return text('hostsDown', { hosts: new Intl.ListFormat(LOCALES[lang]).format(astray.hostsDown) });
  if (astray) return text('astray', { reasons: reasonsText(text, lang, astray.reasons) });
  if (state.kind === 'failed') return failureText(text, lang, state.failure);
  return state.kind === 'taken-over' ? text('takenOver') : undefined;
}
