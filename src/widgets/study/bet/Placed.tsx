/** A placed wager: the six numbers as a table, to be compared with a measurement later. */

import { formatDuration } from '../../../availability/notation/duration.ts';
import { architectures } from '../../../course/worlds/architectures.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { guessKinds, type Wager } from './model.ts';
import { wagerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly wager: Wager;
  readonly change: () => void;
}

export function Placed({ lang, wager, change }: Props) {
  const text = wagerTexts(lang);
  return (
    <div class="wager-placed">
      <Table
        caption={text('yours')}
        headings={[text('architecture'), ...guessKinds.map((kind) => text(kind))]}
      >
        {architectures.map((place) => (
          <tr key={place}>
            <th scope="row">{text(`place.${place}`)}</th>
            {guessKinds.map((kind) => (
              <td key={kind}>{formatDuration(wager[place][kind], lang)}</td>
            ))}
          </tr>
        ))}
      </Table>
      <Button onClick={change}>{text('change')}</Button>
    </div>
  );
}
