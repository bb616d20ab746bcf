/** Explains the last move and the state of the game. */
import type { Position } from '../../../../course/models/expansion/game.ts';
import { formatMove } from '../../../../course/models/expansion/move.ts';
import type { Tone } from '../../../ui/drawings/Sign.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { gameTexts } from './texts.ts';

interface Feedback {
  readonly tone?: Tone;
  readonly title: string;
  readonly body: string;
}

/** `hints` counts how often the player has asked in this position: first the command's name, then all of it. */
export function feedbackOf(
  lang: Lang,
  { status, last, hint, accepted, par = 0 }: Position,
  hints: number,
): Feedback {
  const text = gameTexts(lang);
  if (hint && hints > 0) {
    const body = text(hints === 1 ? 'hint.verb' : 'hint.command', {
      verb: hint.verb,
      command: formatMove(hint),
    });
    return { title: `${text('hint')}:`, body };
  }
  const result = last?.result;
  if (result && !result.ok)
    return { tone: 'degraded', title: text('refused'), body: text(`rule.${result.rule}`) };
  const body = result ? text(`effect.${result.effect}`) : text('intro');
  switch (status) {
    case 'playing':
      return { title: '', body };
    case 'solved':
      return { tone: 'healthy', title: text(accepted.length > par ? 'solvedOverPar' : 'solved'), body };
    case 'dead-end':
      return { tone: 'failed', title: text('deadEnd'), body: `${body} ${text('deadEndHelp')}` };
    case 'unsolvable':
      return { tone: 'degraded', title: text('unsolvable'), body: result ? body : text('unsolvableHelp') };
  }
}
