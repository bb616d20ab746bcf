/** The current pool, the free disks and the target. */

import type { DiskRow, Journey, VdevRow } from '../../../../course/models/pool-planner/journey.ts';
import type { RowProblem } from '../../../../course/models/pool-planner/model.ts';
import { Disk, Disks, Vdev, Vdevs } from '../../../ui/drawings/Pool.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { refusalText } from '../vdev-builder/refusal-text.ts';
import { diskSize, rowText } from './answer-text.ts';
import { journeyTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly journey: Journey;
  readonly problems: readonly RowProblem[];
}

export function Pools({ lang, journey, problems }: Props) {
  const text = journeyTexts(lang);
  const of = (side: RowProblem['side']) => problems.filter((problem) => problem.side === side);
  return (
    <div class="drawing ab-pools">
      <section aria-label={text('start')}>
        <p class="widget-subtitle ab-title">{text('start')}</p>
        <Rows lang={lang} rows={journey.start} problems={of('start')} />
      </section>
      <section aria-label={text('free')}>
        <p class="widget-subtitle ab-title">{text('free')}</p>
        {journey.free.length === 0 ? <p class="widget-note">{text('noFree')}</p> : null}
        {journey.free.map((row, at) => (
          <Slabs key={at} lang={lang} row={row} />
        ))}
      </section>
      <section aria-label={text('wanted')}>
        <p class="widget-subtitle ab-title">{text('wanted')}</p>
        <Rows lang={lang} rows={journey.wanted} problems={of('wanted')} />
      </section>
    </div>
  );
}

interface RowsProps {
  readonly lang: Lang;
  readonly rows: readonly VdevRow[];
  readonly problems: readonly RowProblem[];
}

function Rows({ lang, rows, problems }: RowsProps) {
  if (rows.length === 0) return <p class="widget-note">{journeyTexts(lang)('empty')}</p>;
  return (
    <Vdevs>
      {rows.map((row, at) => {
        const problem = problems.find((one) => one.row === at);
        return (
          <Vdev key={at} heading={rowText(lang, row)} problem={problem && refusalText(lang, problem.refusal)}>
            <Slabs lang={lang} row={row} />
          </Vdev>
        );
      })}
    </Vdevs>
  );
}

function Slabs({ lang, row }: { readonly lang: Lang; readonly row: DiskRow }) {
  const size = diskSize(lang, row);
  return (
    <div role="img" aria-label={journeyTexts(lang)('slabs', { count: row.count, size })}>
      <Disks>
        {Array.from({ length: row.count }, (_, at) => (
          <Disk key={at}>{size}</Disk>
        ))}
      </Disks>
    </div>
  );
}
