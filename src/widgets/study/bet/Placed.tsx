/** Shows a placed bet as a table, beside the simulator's results if they are given. */

import { formatDuration } from '../../../availability/notation/duration.ts';
import { type Architecture, architectures } from '../../../course/worlds/architectures.ts';
import type { Lang } from '../../../i18n/texts.ts';
import { spanText } from '../../../simulator/story/span-text.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Table } from '../../ui/readouts/Table.tsx';
import { type Answers, type GuessKind, guessKinds, placesOf, type Wager } from './model.ts';
import { wagerTexts } from './texts.ts';
import { verdictOf } from './verdict.ts';

interface Props {
  readonly lang: Lang;
  readonly wager: Wager;
  readonly answers: Answers | undefined;
  readonly change: () => void;
}

export function Placed({ lang, wager, answers, change }: Props) {
  const text = wagerTexts(lang);
  const cell = (place: Architecture, kind: GuessKind) => {
    const guess = wager[place]?.[kind];
    const time = guess && formatDuration(guess, lang);
    if (!answers) return time;
    const worstMs = kind === 'lostData' ? answers[place]?.worstLossMs : undefined;
    return (
      <>
        {answers[place]?.[kind]} {time && <small>{text('yoursValue', { time })}</small>}{' '}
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
        {(answers ? architectures : placesOf(wager)).map((place) => (
          <tr key={place}>
            <th scope="row">{text(`servers.${place}`)}</th>
            {guessKinds.map((kind) => (
              <td key={kind}>{cell(place, kind)}</td>
            ))}
          </tr>
        ))}
      </Table>
      {measured &&
        guessKinds.map((kind) => (
          <p key={kind}>{verdictOf(lang, kind, wager['dual-node'][kind], measured[kind])}</p>
        ))}
      <Button onClick={change}>{text('change')}</Button>
    </div>
  );
}
