/**
 * A table of each architecture's downtime, its lost data (records written by a simulated client) and the cause. It
 * also shows the learner's earlier estimate (`bet`) if that was about this fault.
 */
import { formatDuration } from '#availability/notation/duration.ts';
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
import { type Lang, useLang } from '../../../authoring.ts';
import type { Bet } from '../../../study/bet/model.ts';
import { ArchitectureTable } from './ArchitectureTable.tsx';
import type { ArchitectureResult } from './result.ts';
import { comparisonTexts } from './texts.ts';
import type { ShownResults } from './useComparison.ts';

interface Props {
  readonly results: ShownResults;
  /**
   * Why a row has no result: there is no fault (`healthy`), the simulation is pending (`waiting`), or it ended
   * without one (`missing`).
   */
  readonly absent: 'healthy' | 'waiting' | 'missing';
  readonly bet: Bet | undefined;
}

const columns = ['architecture', 'downtime', 'lost', 'reason'] as const;

export function ResultTable({ results, absent, bet }: Props) {
  const lang = useLang();
  const text = comparisonTexts(lang);
  return (
    <ArchitectureTable
      caption={text('caption')}
      headings={[...columns, ...(bet ? (['wager'] as const) : [])].map((id) => text(id))}
    >
      {architectures.map((each) => (
        <tr key={each}>
          <th scope="row">{text(`architecture.${each}`)}</th>
          <Cells result={results[each]} absent={absent} />
          {bet ? <td data-label={text('wager')}>{betText(lang, bet, each)}</td> : null}
        </tr>
      ))}
    </ArchitectureTable>
  );
}

function betText(lang: Lang, bet: Bet, architecture: Architecture): string {
  const guess = bet[architecture];
  if (!guess) return comparisonTexts(lang)('noWager');
  const { downtime, lostData } = guess;
  return comparisonTexts(lang)('wagerValue', {
    downtime: formatDuration(downtime, lang),
    lost: formatDuration(lostData, lang),
  });
}

interface CellsProps extends Pick<Props, 'absent'> {
  readonly result: ArchitectureResult | null | undefined;
}

function Cells({ result, absent }: CellsProps) {
  const lang = useLang();
  const text = comparisonTexts(lang);
  if (!result) return <td colSpan={3}>{text(result === null ? 'notHit' : absent)}</td>;
  const { downtimeS, downtime, isBack, lostRecords, lostTime, reason } = result;
  const count = formatNumber(lostRecords, lang, exact);
  const lost = lostRecords === 0 ? text('none') : text('lostValue', { count, time: lostTime });
  const down = isBack ? downtime : text('stillAway', { time: downtime });
  return (
    <>
      <td data-label={text('downtime')}>{downtimeS === 0 ? text('none') : down}</td>
      <td data-label={text('lost')}>{lost}</td>
      <td data-label={text('reason')}>{reason ?? text('unhurt')}</td>
    </>
  );
}
