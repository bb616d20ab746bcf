/**
 * Shows the learner's bet, a guess of the downtime and data loss after a power cut, as a table. If `answers` is
 * given, the simulator's results appear beside it.
 */

import { formatDuration } from '../../../availability/notation/duration.ts';
import { type Architecture, architectures } from '../../../course/three-architectures/architectures.ts';
import { spanText } from '../../../i18n/duration.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { type Answers, architecturesOf, type Bet, type GuessKind, guessKinds } from './model.ts';
import { betTexts } from './texts.ts';
import { guessFeedback } from './verdict.ts';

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
