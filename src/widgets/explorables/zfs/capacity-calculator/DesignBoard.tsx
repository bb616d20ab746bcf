/** The capacity tool's drawing of the pool. Picking a disk or a vdev makes it fail, and picking it again repairs it. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { poolState } from '#course/models/capacity-calculator/failure.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { diskName } from '#simulator/hardware/disk-name.ts';
import { announced, StatusIcon, useLang } from '../../../authoring.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { PoolLegend } from '../pool-drawing/PoolLegend.tsx';
import type { Part } from '../pool-drawing/parts.ts';
import { designGroups, TONES } from './groups.ts';
import { capacityTexts } from './texts.ts';

interface Props {
  readonly design: Design;
  /** The pool's usage in percent. */
  readonly used: number;
  /** Whether the pool can be created, so that its disks can fail. */
  readonly isValid: boolean;
}

const ROWS = 3;

export function DesignBoard({ design, used, isValid }: Props): JSX.Element {
  const lang = useLang();
  const text = capacityTexts(lang);
  const [failure, setFailure] = useState<{
    readonly vdevs: Design['vdevs'];
    readonly slots: readonly number[];
  }>();
  if (failure && (failure.vdevs !== design.vdevs || !isValid)) setFailure(undefined);
  const failed = failure?.slots ?? [];
  const slots = design.vdevs.flatMap(({ disks }) => disks);
  const scale = { largestBytes: Math.max(1, ...slots.map((slot) => design.rack[slot] ?? 0)), rows: ROWS };
  const groups = designGroups(lang, design, { used, scale, failed });
  const toggle = ({ kind, name }: Part): void => {
    const picked =
      kind === 'disk'
        ? slots.filter((slot) => diskName(slot) === name)
        : (design.vdevs[Number(name)]?.disks ?? []);
    const others = failed.filter((slot) => !picked.includes(slot));
    const isRepair = picked.every((slot) => failed.includes(slot));
    setFailure({ vdevs: design.vdevs, slots: isRepair ? others : [...others, ...picked] });
  };
  const state = poolState(design, failed);
  const names = failed.map(diskName);
  return (
    <div class="vb-board">
      <div class="vb-board-head">
        <p role="status" {...announced}>
          {names.length > 0 && <StatusIcon tone={TONES[state]} />}{' '}
          {names.length > 0 ? (
            <b>{text(`state.${state}`)}</b>
          ) : (
            isValid && <span class="widget-note">{text('drawing')}</span>
          )}
        </p>
        <PoolLegend groups={groups} />
      </div>
      <PoolDrawing
        label={text('pool', { name: design.pool })}
        groups={groups}
        scale={scale}
        isCompact
        selected={names.map((name): Part => ({ kind: 'disk', name }))}
        {...(isValid && { onPick: toggle })}
      />
    </div>
  );
}
