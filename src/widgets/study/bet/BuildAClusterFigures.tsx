/** Shows the downtime and data loss that the learner measured in "Build a cluster", above the simulator's results. */
import type { Measurement } from '../../../course/progress/sections.ts';
import { architectures } from '../../../course/three-architectures/architectures.ts';
import { spanText } from '../../../i18n/duration.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { type Answers, guessKinds } from './model.ts';
import { betTexts } from './texts.ts';

interface Props {
  readonly measured: Measurement;
  readonly answers: Answers;
}

export function BuildAClusterFigures({ measured, answers }: Props) {
  const lang = useLang();
  const text = betTexts(lang);
  return (
    <div class="wager-placed">
      <Table
        caption={text('answers')}
        headings={[text('architecture'), ...guessKinds.map((kind) => text(kind))]}
      >
        <tr>
          <th scope="row">{text('buildACluster.setup')}</th>
          <td>{spanText(Math.round(measured.downtimeS * 1000), lang)}</td>
          <td>{spanText(Math.round(measured.lostS * 1000), lang)}</td>
        </tr>
        {architectures.map((architecture) => (
          <tr key={architecture}>
            <th scope="row">{text(`servers.${architecture}`)}</th>
            {guessKinds.map((kind) => (
              <td key={kind}>{answers[architecture]?.[kind]}</td>
            ))}
          </tr>
        ))}
      </Table>
    </div>
  );
}
