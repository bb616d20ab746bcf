/** Draws the snapshot quiz question. A block spans the snapshots that refer to it, and is freed if all are deleted. */
import {
  blocksOf,
  FILES,
  type SnapshotsFacts,
  snapshots,
  snapshotsOf,
  snapshotsTexts,
} from '#course/quiz/pictures/families/snapshots.ts';
import { Block } from '../../../ui/drawings/cast/Block.tsx';
import type { Box } from '../../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign } from '../../../ui/drawings/cast/Label.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';

const ROW = 60;
const topOf = (row: number): number => 28 + row * ROW;
/** A gap separates the two files. */
const leftOf = (column: number): number => 74 + column * 59 + (column < 2 ? 0 : 8);

function draw({ facts, lang, time }: DrawingInput<SnapshotsFacts>): Drawing {
  const text = snapshotsTexts(lang);
  const rows = [...snapshotsOf(facts), 'dataset' as const];
  const gone = eased(time, 0.2, 1.2);
  const freed = eased(time, 1.7, 1);
  const isDeleted = (name: string): boolean => facts.deleted.some((one) => one === name);
  const blocks = blocksOf(facts).map((block) => {
    const box: Box = {
      x: leftOf(block.column),
      y: topOf(block.row),
      width: 54,
      height: block.holders.length * ROW - 6,
    };
    return { ...block, box };
  });
  const heading = (name: (typeof rows)[number], x: number, y: number) => (
    <Label key={name} x={x} y={y} colour={isDeleted(name) && gone > 0 ? 'failed' : 'ink'} isBold>
      {text(`name.${name}`) +
        (isDeleted(name) && gone > 0 && rows.includes(name) ? `\n${text('deleted')}` : '')}
    </Label>
  );
  const picture = (
    <>
      {rows.map((name, row) => (
        <g key={name}>
          <rect x={0} y={topOf(row)} width={DRAWING_WIDTH} height={ROW - 6} rx={6} fill="var(--panel)" />
          {heading(name, 37, topOf(row) + 24)}
        </g>
      ))}
      {FILES.map((name, at) => heading(name, leftOf(at * 2) + 56, 19))}
      {blocks.map(({ id, box: { x, y, width, height }, holders, left }) => {
        const tile = { x: x + width / 2, y: y + height / 2, width: width - 8, height: height - 8 };
        const free = left.length === 0 ? freed : 0;
        return (
          <g key={id}>
            <Block {...tile} state="free" opacity={free} />
            <Block {...tile} opacity={1 - free} />
            <Label x={tile.x} y={y + 22} colour={free > 0.5 ? 'muted' : 'data-sector'} isBold>
              {id}
            </Label>
            <Label x={tile.x} y={y + 38} colour="healthy" opacity={free} isBold>
              {text('free')}
            </Label>
            {holders.map((name, at) => {
              const [dot, lost] = [{ x: tile.x, y: y + at * ROW + 35 }, isDeleted(name) ? gone : 0];
              return (
                <g key={name} opacity={1 - free}>
                  <ToneSign {...dot} tone="healthy" colour="var(--data-sector)" opacity={1 - lost} />
                  <ToneSign {...dot} tone="failed" opacity={lost} />
                </g>
              );
            })}
          </g>
        );
      })}
      <Label x={DRAWING_WIDTH / 2} y={topOf(rows.length) + 20} colour="muted">
        {text('legend')}
      </Label>
    </>
  );
  return {
    picture,
    height: topOf(rows.length) + 44,
    targets: Object.fromEntries(blocks.map(({ id, box }) => [id, box])),
  };
}

export default { family: snapshots, draw } satisfies FamilyDrawing<SnapshotsFacts>;
