/**
 * Shows the learner's bet, a guess of the downtime and data loss after a power cut, as a table. If `answers` is
 * given, the simulator's results appear beside it.
 */
import { formatDuration } from '#availability/notation/duration.ts';
import { type Duration, hoursOf } from '#availability/notation/time-unit.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { type Answers, architecturesOf, type Bet, type GuessKind, guessKinds } from './model.ts';
import { betTexts } from './texts.ts';

/**
 * Describes how far the learner's guess of the two-node cluster's downtime or data loss was from the measurement, and
 * explains the measured value.
 */
export function guessFeedback(lang: Lang, kind: GuessKind, guess: Duration, measuredS: number): string {
  const text = betTexts(lang);
  const gapS = measuredS - Math.round(hoursOf(guess) * 3600);
  const side = gapS === 0 ? 'exact' : gapS > 0 ? 'more' : 'less';
  return `${text(`${kind}.${side}`, { time: spanText(Math.abs(gapS) * 1000, lang) })} ${text(`${kind}.why`)}`;
}

interface Props {
  readonly bet: Bet;
  readonly answers: Answers | undefined;
  readonly change: () => void;
}

export function PlacedBet({ bet, answers, change }: Props) {
  const lang = useLang();
  const text = betTexts(lang);
  const cell = (architecture: Architecture, kind: GuessKind) => {
    const guess = bet[architecture]?.[kind];
    const time = guess && formatDuration(guess, lang);
    if (!answers) return time;
    const worstMs = kind === 'lostData' ? answers[architecture]?.worstLossMs : undefined;
    return (
      <>
        {answers[architecture]?.[kind]} {time && <small>{text('yoursValue', { time })}</small>}{' '}
        {worstMs && <small class="wager-worst">{text('worstLoss', { time: spanText(worstMs, lang) })}</small>}
      </>
    );
  };
  const measured = answers?.['dual-node']?.seconds;
  return (
    <div class="wager-placed">
      <Table
        caption={text(answers ? 'answers' : 'yours')}
        headings={[text('architecture'), ...guessKinds.map((kind) => text(kind))]}
      >
        {(answers ? architectures : architecturesOf(bet)).map((architecture) => (
          <tr key={architecture}>
            <th scope="row">{text(`servers.${architecture}`)}</th>
            {guessKinds.map((kind) => (
              <td key={kind}>{cell(architecture, kind)}</td>
            ))}
          </tr>
        ))}
      </Table>
      {measured &&
        guessKinds.map((kind) => (
          <p key={kind}>{guessFeedback(lang, kind, bet['dual-node'][kind], measured[kind])}</p>
        ))}
      <Button onClick={change}>{text('change')}</Button>
    </div>
  );
}
