/** The capacity tool's collapsible panels: a block's layout, the calculation, failures and later changes. */
import { effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import type { CapacityResult } from '#course/models/capacity-calculator/model.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { isEssential } from '#course/models/pool-setup/purpose.ts';
import { binaryText, Disclosure, decimalText, useLang } from '../../../authoring.ts';
import { Failures } from './Failures.tsx';
import { NextMoves } from './NextMoves.tsx';
import './panels.css';
import { type CapacityStep, capacityStepsOf } from './capacity-steps.ts';
import { SectorGrid, SectorLegend } from './SectorGrid.tsx';
import { capacityTexts } from './texts.ts';

interface Props {
  readonly design: Design;
  readonly view: CapacityResult;
}

/** The maximum number of distinct vdev geometries for which a block is drawn. */
const blockLimit = 3;

/** Formats a total, or a change with its typographic sign. */
function signed(bytes: number, isTotal: boolean, write: (bytes: number) => string): string {
  return isTotal ? write(bytes) : `${bytes < 0 ? '−' : '+'}${write(Math.abs(bytes))}`;
}

/** Lists the steps of a ZFS pool's capacity calculation, each with its formula and size. */
function CapacityBreakdown({ steps }: { readonly steps: readonly CapacityStep[] }) {
  const lang = useLang();
  return (
    <ol class="plain-list vb-way">
      {steps.map(({ key, label, how, bytes, isTotal }) => (
        <li key={key} class={isTotal ? 'widget-subtitle' : undefined}>
          <span class="vb-way-what">
            {label}
            {how === '' ? null : (
              <>
                {' '}
                <span class="widget-note">{how}</span>
              </>
            )}
          </span>{' '}
          <span class="num">
            {signed(bytes, isTotal, (size) => decimalText(size, lang))}{' '}
            <span class="widget-note">{signed(bytes, isTotal, (size) => binaryText(size, lang))}</span>
          </span>
        </li>
      ))}
    </ol>
  );
}

export function Panels({ design, view }: Props) {
  const lang = useLang();
  const text = capacityTexts(lang);
  const { capacity, survival, moves } = view;
  const [block] = capacity.blocks;
  const values = { ...survival, version: design.version };
  return (
    <div class="vb-panels">
      <Disclosure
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
          <SectorGrid key={JSON.stringify(facts.vdev)} block={facts} />
        ))}
        <SectorLegend />
      </Disclosure>
      <Disclosure title={text('way')} note={decimalText(effectiveBytes(capacity), lang)} isOpen>
        <CapacityBreakdown steps={capacityStepsOf(lang, design, capacity)} />
      </Disclosure>
      <Disclosure
        title={text('failures')}
        note={text(
          survival.guaranteed === survival.best ? 'failuresSummary.same' : 'failuresSummary.both',
          values,
        )}
      >
        <Failures
          view={view}
          hasOtherDisks={!design.vdevs.every(isEssential)}
          hasDraid={design.vdevs.some(({ layout }) => layout.type === 'draid')}
        />
      </Disclosure>
      <Disclosure title={text('next')} note={text('nextSummary', values)}>
        <NextMoves design={design} moves={moves} />
      </Disclosure>
    </div>
  );
}
