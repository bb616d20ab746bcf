/**
 * The results of a reliability block diagram: its availability, the formulas, and each block's importance (the
 * downtime saved by halving that block's unavailability).
 */

import { evaluateBlock } from '#availability/evaluate.ts';
import { quantity } from '#availability/expression.ts';
import { formatHours } from '#availability/notation/duration.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import type { BlockDiagramView } from '#course/models/block-diagram/model.ts';
import { findNode, type Group } from '#course/models/block-diagram/tree.ts';
import { Figures, FormulaStep, Table, useLang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

interface Props {
  readonly root: Group;
  readonly view: BlockDiagramView;
}

interface TotalProps extends Omit<Props, 'root'> {
  /** Annual downtime saved by the block that was just duplicated. */
  readonly savedHours: number;
}

export function Total({ view, savedHours }: TotalProps) {
  const lang = useLang();
  const text = blockDiagramTexts(lang);
  const saved = savedHours > 0 && text('justSaved', { hours: formatHours(savedHours, lang) });
  return (
    <Figures
      class="bb-total"
      figures={[
        [text('availability'), formatAvailability(view.result.unavailability, lang)],
        [
          text('downtime'),
          <>
            {formatHours(view.downtimeHours, lang)} <small>{saved}</small>
          </>,
        ],
      ]}
    />
  );
}

export function Findings({ root, view }: Props) {
  const text = blockDiagramTexts(useLang());
  return (
    <div class="bb-findings">
      <div class="bb-way">
        <p class="widget-note">{text('way')}</p>
        {view.steps.map(({ step, name }) => (
          <FormulaStep
            key={step.symbol}
            step={step}
            subject={quantity('A', step.value, 'ratio', name ?? text('service'))}
          />
        ))}
        <p class="widget-note bb-note">{text('assumption')}</p>
      </div>
      <ImportanceTable root={root} view={view} />
    </div>
  );
}

function ImportanceTable({ root, view }: Props) {
  const lang = useLang();
  const text = blockDiagramTexts(lang);
  return (
    <div>
      <Table
        class="bb-worth"
        caption={text('importance')}
        headings={[text('block'), text('own'), text('saves')]}
      >
        {view.importance.map(({ blockId, savedIfHalvedHours }) => {
          const block = findNode(root, blockId);
          return block?.kind === 'block' ? (
            <tr key={blockId}>
              <th scope="row">{block.name}</th>
              <td>{formatAvailability(evaluateBlock(block).unavailability, lang)}</td>
              <td>{formatHours(Math.max(0, savedIfHalvedHours), lang)}</td>
            </tr>
          ) : null;
        })}
      </Table>
      <p class="widget-note bb-note">{text('importanceNote')}</p>
    </div>
  );
}
