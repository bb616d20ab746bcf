/** The examples that the two ZFS tools open with, and their results. */

import { capacityOf, effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { gainOf } from '#course/models/expand-pool/change.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { expansionOptionOf } from '#course/models/expand-pool/options.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { Block } from '#widgets/ui/drawings/cast/Block.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { decimalText } from '#widgets/ui/text/byte-text.ts';
import { landingTexts } from './texts.ts';

type Raidz = { readonly layout: Layout; readonly disks: readonly unknown[] };

function drawRaidz({ layout, disks }: Raidz, x: number, y: number, rows: number) {
  return disks.map((_, disk) => (
    <Disk key={disk} x={x + disk * 50} y={y} width={44} height={22 + rows * 25}>
      {Array.from({ length: rows }, (_, row) => {
        const isParity = 'parity' in layout && (disk + row) % disks.length < layout.parity;
        return (
          <Block key={row} x={22} y={27 + row * 25} height={21} state={isParity ? 'parity' : 'new'}>
            {isParity ? 'P' : ''}
          </Block>
        );
      })}
    </Disk>
  ));
}

export function CapacityPicture() {
  const lang = useLang();
  const design = presetDesigns['six-raidz2'];
  const capacity = capacityOf(design);
  const rawBytes = capacity.vdevs.reduce((sum, { diskBytes }) => sum + diskBytes, 0);
  return (
    <g class="figure-middle">
      <text class="figure-strong" transform="translate(160 52) scale(3)">
        {decimalText(effectiveBytes(capacity), lang)}
      </text>
      <text x={160} y={80}>
        {landingTexts(lang)('capacity.usable', { raw: decimalText(rawBytes, lang) })}
      </text>
      {design.vdevs.map((vdev) => drawRaidz(vdev, 13, 92, 2))}
    </g>
  );
}

export function ExpansionPicture() {
  const lang = useLang();
  const game: Game = { level: 'free', setup: EXAMPLE, version: '2.4', moves: [] };
  const { vdevs } = replayGame(game).pool;
  const options = (['widen', 'add', 'larger'] as const).map((option, at) => (
    <g key={option} transform={`translate(178 ${25 + at * 53})`}>
      <rect x={-12} y={-19} width={150} height={46} rx={6} fill="var(--panel)" stroke="var(--line)" />
      <text>{landingTexts(lang)(`pool.${option}`)}</text>
      <text class="figure-strong" y={18} style={{ fill: 'var(--healthy)' }}>
        +{decimalText(gainOf(expansionOptionOf(game, option)?.attempts ?? []), lang, 2)}
      </text>
    </g>
  ));
  return <g>{[...vdevs.map((vdev) => drawRaidz(vdev, 4, 9, 5)), options]}</g>;
}
