/** What the demo shows for a state of its player. */
import type { Failure } from '../../../course/demo/instruction.ts';
import type { HandBack, PlayerState } from '../../../course/demo/player.ts';
import type { PowerCut } from '../../../course/exercise/facts/power-cut.ts';
import type { Lang, Texts } from '../../ui/frame/texts.ts';
import type { DemoText } from './texts.ts';

/** The step on the screen is waiting to start, has started, or shows its result. */
export type Phase = 'ready' | 'running' | 'done';

/** How far the play is. */
export interface Play {
  readonly state: PlayerState | { readonly kind: 'asleep' | 'seeking' };
  /** The step that is running or comes next. */
  readonly stepIndex: number;
  readonly phase: Phase;
  /** Where the output of the step on the screen begins in `world.output`. */
  readonly outputFrom: number;
  /** Set when handing back did not work. */
  readonly astray?: Extract<HandBack, { kind: 'astray' }>;
  readonly powerCut?: PowerCut;
}

export const ASLEEP: Play = { state: { kind: 'asleep' }, stepIndex: 0, phase: 'ready', outputFrom: 0 };

/** The step on the screen. A finished step stays there until the next one starts. */
export function shownIndex({ stepIndex, phase }: Pick<Play, 'stepIndex' | 'phase'>): number {
  return phase === 'done' ? stepIndex - 1 : stepIndex;
}

export function isLoading({ state }: Play): boolean {
  return state.kind === 'asleep' || state.kind === 'seeking';
}

export function isOffScript({ state }: Play): boolean {
  return state.kind === 'taken-over' || state.kind === 'failed';
}

/** A result is shown only while the cluster is as its step left it. */
export function showsResult(play: Play): boolean {
  return play.phase === 'done' && !isOffScript(play) && !isLoading(play);
}

function failureText(text: Texts<DemoText>, lang: Lang, failure: Failure): string {
  switch (failure.kind) {
    case 'check':
      return text('checkFailed', { reasons: failure.reasons.map((reason) => reason[lang]).join(' ') });
    case 'question':
      return text('questionFailed', { session: failure.session, question: failure.question.trim() });
    case 'timeout':
      return text('timeoutFailed', { session: failure.session, line: failure.line });
    case 'no-terminal':
      return text('noTerminal', { session: failure.session });
  }
}

/** Why the script is not running; undefined when nothing is in its way. */
export function noticeOf(text: Texts<DemoText>, lang: Lang, { state, astray }: Play): string | undefined {
  if (astray) return text('astray', { reasons: astray.reasons.map((reason) => reason[lang]).join(' ') });
  if (state.kind === 'failed') return failureText(text, lang, state.failure);
  if (state.kind === 'taken-over') return text('takenOver');
  return state.kind === 'seeking' ? text('seeking') : undefined;
}

/** Milliseconds of the page's time until the next character: as uneven as a hand, the same each time. */
export function typingDelayMs(position: number, character: string): number {
  const base = character === ' ' ? 70 : 40;
  return base + ((position * 37) % 5) * 6;
}
