/**
 * Lists the `zpool` commands that could change this pool later, each with its effect or the reason why it is refused.
 */

import type { ShownMove } from '#course/models/capacity-calculator/model.ts';
import { moveCommand } from '#course/models/capacity-calculator/move-command.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { BootWarning, StatusIcon, useLang } from '../../../authoring.ts';
import { refusalText } from './refusal-text.ts';
import { type CapacityText, capacityTexts } from './texts.ts';

interface Props {
  readonly design: Design;
  readonly moves: readonly ShownMove[];
}

export function NextMoves({ design, moves }: Props) {
  const lang = useLang();
  const text = capacityTexts(lang);
  return (
    <>
      <BootWarning />
      <ul class="plain-list vb-moves">
        {moves.map((move) => (
          <li key={`${move.kind}${move.vdev}`}>
            <span class="vb-answer">
              <StatusIcon tone={move.refusal ? 'failed' : 'healthy'} />{' '}
              <span class="sr-only">{text(move.refusal ? 'impossibleMove' : 'possible')}: </span>
              <code>{moveCommand(design, move, text('newDisk'))}</code>
            </span>{' '}
            <span>
              {move.refusal ? refusalText(lang, move.refusal) : text(effectOf(design, move))}
              {move.refusal || move.isReversible ? null : (
                <b class="draw-status" data-tone="degraded">
                  {' '}
                  {text('oneWay')}
                </b>
              )}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

function effectOf(design: Design, { kind, group }: ShownMove): CapacityText {
  const type = design.vdevs[group]?.layout.type ?? 'disk';
  if (kind === 'add' && type === 'disk') return 'move.add.disk';
  return kind === 'attach' ? `move.attach.${type}` : `move.${kind}`;
}
