/**
 * The vdev builder's collapsible panels: a block's layout, the capacity calculation, failures, performance and later
 * changes.
 */
import type { ComponentChildren } from 'preact';
import type { Design } from '../../../../course/models/pool-design/design.ts';
import type { BuilderResult } from '../../../../course/models/pool-design/model.ts';
import { isData, isEssential } from '../../../../course/models/pool-design/purpose.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { binaryText, decimalText } from '../../../ui/text/byte-text.ts';
import { Failures } from './Failures.tsx';
import { NextMoves } from './NextMoves.tsx';
import './panels.css';
import { poolSpeed } from '../../../../course/models/pool-design/speed.ts';
import { CapacityBreakdown } from './CapacityBreakdown.tsx';
import { capacityStepsOf } from './capacity-steps.ts';
import { SectorGrid, SectorLegend } from './SectorGrid.tsx';
import { diskEquivalentText, SpeedTable } from './SpeedTable.tsx';
import { builderTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly design: Design;
  readonly view: BuilderResult;
}

/** The maximum number of distinct vdev geometries for which a block is drawn. */
const blockLimit = 3;

export function Panels({ lang, design, view }: Props) {
  const text = builderTexts(lang);
  const { capacity, survival, moves } = view;
  const [block] = capacity.blocks;
  const { randomRead } = poolSpeed(design);
  const sizes = design.vdevs
    .filter(isData)
    .flatMap(({ disks }) => disks.map((place) => design.rack[place] ?? 0));
  const values = { ...survival, version: design.version };
  return (
    <div class="vb-panels">
      <Panel
        title={text('block')}
        isOpen
        note={
          block
            ? text('blockSummary', {
                size: binaryText(block.logicalBytes, lang),
                allocated: binaryText(block.allocatedBytes, lang),
              })
            : ''
        }
      >
        {capacity.blocks.slice(0, blockLimit).map((facts) => (
          <SectorGrid key={JSON.stringify(facts.vdev)} lang={lang} block={facts} />
        ))}
        <SectorLegend lang={lang} />
      </Panel>
      <Panel title={text('way')} note={decimalText(capacity.space.usableBytes, lang)} isOpen>
        <CapacityBreakdown lang={lang} steps={capacityStepsOf(lang, capacity, sizes)} />
      </Panel>
      <Panel
        title={text('failures')}
        note={text(
          survival.guaranteed === survival.best ? 'failuresSummary.same' : 'failuresSummary.both',
          values,
        )}
      >
        <Failures
          lang={lang}
          view={view}
          hasOtherDisks={!design.vdevs.every(isEssential)}
          hasDraid={design.vdevs.some(({ layout }) => layout.type === 'draid')}
        />
      </Panel>
      <Panel
        title={text('speed')}
        note={text('speedSummary', { disks: diskEquivalentText(lang, randomRead) })}
      >
        <SpeedTable lang={lang} design={design} />
      </Panel>
      <Panel title={text('next')} note={text('nextSummary', values)}>
        <NextMoves lang={lang} design={design} moves={moves} />
      </Panel>
    </div>
  );
}

function Panel({
  title,
  note,
  isOpen = false,
  children,
}: {
  readonly title: string;
  readonly note: string;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}) {
  return (
    <details class="vb-panel" open={isOpen}>
      <summary>
        <strong>{title}</strong> <span class="widget-note">{note}</span>
      </summary>
      {children}
    </details>
  );
}
