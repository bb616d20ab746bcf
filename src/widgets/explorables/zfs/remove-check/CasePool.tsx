/** The pool drawing of the removal check. Picking a vdev or a disk checks whether it can be removed. */
import type { JSX } from 'preact';
import { fillDisks, sampleBlocks, scaleOf } from '../../../../course/models/pool-design/blocks.ts';
import type { ShownVdev } from '../../../../course/models/remove-check/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { PoolLegend } from '../pool-drawing/PoolLegend.tsx';
import type { DrawnGroup } from '../pool-drawing/parts.ts';
import { purposeName } from '../pool-setup/purpose-text.ts';
import { removeTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly vdevs: readonly ShownVdev[];
  /** The pool's usage in percent. */
  readonly used: number;
  readonly chosen: string;
  readonly onChoose: (name: string) => void;
}

const ROWS = 4;

export function CasePool({ lang, vdevs, used, chosen, onChoose }: Props): JSX.Element {
  const text = removeTexts(lang);
  const scale = scaleOf(
    vdevs.flatMap(({ disks }) => disks),
    ROWS,
  );
  const data = vdevs.filter(({ purpose }) => purpose === 'data');
  const blocks = sampleBlocks(data, used / 100, scale);
  const hasMixedAshift = new Set(vdevs.map(({ ashift }) => ashift).filter(Boolean)).size > 1;
  const noteOf = ({ purpose, ashift }: ShownVdev): string =>
    [purpose !== 'data' && purposeName(lang, purpose), hasMixedAshift && ashift > 0 && `ashift ${ashift}`]
      .filter(Boolean)
      .join(', ');
  const groups = vdevs.map(
    (vdev): DrawnGroup => ({
      name: vdev.name,
      kind: 'vdev',
      title: vdev.name,
      note: noteOf(vdev),
      disks: fillDisks(vdev, blocks[data.indexOf(vdev)] ?? []).map((disk) => ({
        ...disk,
        state: vdev.missing.includes(disk.name) ? 'failed' : undefined,
      })),
    }),
  );
  return (
    <div class="rc-drawing">
      <PoolDrawing
        lang={lang}
        label={text('tree')}
        groups={groups}
        scale={scale}
        isCompact
        selected={[
          { kind: 'group', name: chosen },
          { kind: 'disk', name: chosen },
        ]}
        onPick={({ name }) => onChoose(name)}
      />
      <PoolLegend lang={lang} groups={groups} />
    </div>
  );
}
