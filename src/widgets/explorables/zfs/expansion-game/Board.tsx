/** The pool, the spare disks and the goal. Disks and vdevs are buttons that fill in the command. */
import { Check, HardDrive } from 'lucide-preact';
import { usableBytes } from '../../../../course/models/expansion/capacity.ts';
import { type Level, POOL } from '../../../../course/models/expansion/levels.ts';
import type { PlanState } from '../../../../simulator/zfs/planner/state.ts';
import type { PlanDisk } from '../../../../simulator/zfs/planner/task.ts';
import { layoutWord, vdevName } from '../../../../simulator/zfs/planner/words.ts';
import { toleratedFailures } from '../../../../simulator/zfs/survival.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { decimalText } from '../../../ui/text/byte-text.ts';
import { type Draft, toggleSpare } from './draft.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly level: Level;
  readonly pool: PlanState;
  readonly draft: Draft;
  readonly onDraft: (draft: Draft) => void;
}

export function Board({ lang, level, pool, draft, onDraft }: Props) {
  const text = gameTexts(lang);
  const size = (bytes: number) => decimalText(bytes, lang, 3);
  const usable = usableBytes(pool.vdevs);
  const failures = Math.min(
    ...pool.vdevs.map(({ layout, disks }) => toleratedFailures(layout, disks.length)),
  );
  const selectTarget = (name: string) =>
    onDraft({ ...draft, target: draft.target === name ? undefined : name });
  const selectSpare = (name: string) => onDraft(toggleSpare(draft, name));
  const renderDisk = ({ name, sizeBytes }: PlanDisk, select: (name: string) => void) => {
    const isSelected = draft.target === name || draft.disks.includes(name);
    return (
      <button
        key={name}
        type="button"
        class="game-disk"
        style={heightOf(sizeBytes)}
        aria-pressed={isSelected}
        onClick={() => select(name)}
      >
        {isSelected ? <Check size={16} aria-hidden="true" /> : <HardDrive size={16} aria-hidden="true" />}
        <b>{name}</b> <span>{size(sizeBytes)}</span>
      </button>
    );
  };
  return (
    <div class="game-board">
      <div class="game-goal">
        <p class="field-label">{text('goal')}</p>
        <ul class="game-row">
          {level.goal.map(({ layout, sizes }, index) => (
            <li key={index}>
              <span class="game-goal-type">{layoutWord(layout)}</span>
              <div class="game-disks">
                {sizes.map((bytes, slot) => (
                  <span key={slot} class="game-slot" style={heightOf(bytes)}>
                    {size(bytes)}
                  </span>
                ))}
              </div>
            </li>
          ))}
        </ul>
      </div>
      <fieldset class="choice game-pool">
        <legend class="field-label">{text('pool', { name: POOL })}</legend>
        <ul class="game-row">
          {pool.vdevs.map((vdev) => (
            <li key={vdev.id} class="game-vdev" data-type={vdev.layout.type}>
              {vdev.layout.type === 'disk' ? (
                <span class="game-single">{text('single')}</span>
              ) : (
                <button
                  type="button"
                  class="button game-name"
                  aria-pressed={draft.target === vdevName(vdev)}
                  onClick={() => selectTarget(vdevName(vdev))}
                >
                  {vdevName(vdev)}
                </button>
              )}
              <div class="game-disks">{vdev.disks.map((disk) => renderDisk(disk, selectTarget))}</div>
            </li>
          ))}
        </ul>
        <p class="game-facts">
          <span class="game-fill" aria-hidden="true">
            <span style={{ width: `${(100 * level.usedBytes) / usable}%` }} />
          </span>
          <span>{text('used', { used: size(level.usedBytes), usable: size(usable) })}</span>{' '}
          <span>{failures === 0 ? text('unprotected') : text('tolerates', { count: failures })}</span>
        </p>
      </fieldset>
      <fieldset class="choice">
        <legend class="field-label">{text('spares')}</legend>
        <div class="game-disks">
          {pool.free.length === 0 ? text('noSpares') : pool.free.map((disk) => renderDisk(disk, selectSpare))}
        </div>
      </fieldset>
    </div>
  );
}

/** Larger disks are drawn taller. */
function heightOf(bytes: number) {
  return { '--terabytes': String(Math.round(bytes / 1e12)) };
}
