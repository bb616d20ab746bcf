/** Draws the quiz question on growing or shrinking a ZFS pool. After the answer, the change is tried on each vdev. */
import {
  type ExpansionFacts,
  expansion,
  expansionTexts,
  placesOf,
  poolTb,
} from '#course/quiz/pictures/families/expansion.ts';
import { Disk } from '../../../ui/drawings/cast/Disk.tsx';
import { type Box, between, type Point } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, EVENT_S, type FamilyDrawing } from '../drawing.ts';
import { VdevFrame } from '../parts/Vdevs.tsx';

const rowAt = (row: number): Box => ({ x: 1, y: 50 + row * 67, width: DRAWING_WIDTH - 2, height: 65 });
/** The upper left corner of a disk. Row -1 holds the new disks. */
const slotAt = (row: number, slot: number): Point => ({
  x: 130 + slot * 36,
  y: row < 0 ? 2 : rowAt(row).y + 10,
});

function draw({ facts, lang, time }: DrawingInput<ExpansionFacts>): Drawing {
  const text = expansionTexts(lang);
  const places = placesOf(facts, lang);
  const turnS = EVENT_S / places.length;
  const disk = (place: Point, tb: number, isNew: boolean, opacity = 1) => (
    <Disk {...place} width={34} height={44} opacity={opacity}>
      <Label x={17} y={27}>
        {text('size', { tb })}
      </Label>
      {isNew && <path d="M13 36h8M17 32v8" stroke="var(--ink)" stroke-width={2} />}
    </Disk>
  );
  const rows = places.map(({ id, title, detail, disks, right, reason, tb = 0, slots = [] }, row) => {
    const share = eased(time, row * turnS, turnS * 0.9);
    const tone = share < 1 ? undefined : right ? 'healthy' : 'failed';
    const { x, y, width, height } = rowAt(row);
    // Each vdev is judged on its own, so one that comes out is put back. The others only twitch.
    const pulled = facts.task === 'remove' ? Math.sin(share * Math.PI) * (right ? 2 : 0.2) : 0;
    return (
      <g key={id}>
        <VdevFrame x={x + 4} y={y + 4} width={width - 8} height={height - 8} tone={tone} />
        <Label x={x + 11} y={y + 21} anchor="start" isBold>
          {title}
        </Label>
        <Label x={x + 11} y={y + 38} anchor="start" colour="muted">
          {detail}
        </Label>
        <Label x={x + 11} y={y + 54} anchor="start" colour={tone} opacity={tone ? 1 : 0}>
          {text(`note.${reason}`, { tb })}
        </Label>
        {disks.map((size, slot) =>
          disk(slotAt(row, slot + pulled), size, false, slots.includes(slot) ? 1 - share : 1),
        )}
        {facts.task === 'grow' &&
          share > 0 &&
          slots.map((slot, at) =>
            disk(between(slotAt(-1, 3 + at), slotAt(row, slot), share), facts.newTb, true),
          )}
      </g>
    );
  });
  const picture = (
    <>
      <Label x={9} y={21} anchor="start" isBold>
        {text(
          `heading.${facts.task}`,
          facts.task === 'grow' ? { pve: facts.pve } : { usedTb: facts.usedTb, tb: poolTb(facts.vdevs) },
        )}
      </Label>
      {facts.task === 'grow' && (
        <>
          <Label x={232} y={30} anchor="end" colour="muted">
            {text('tray')}
          </Label>
          {Array.from({ length: facts.newDisks }, (_, at) => disk(slotAt(-1, 3 + at), facts.newTb, true))}
        </>
      )}
      {rows}
    </>
  );
  const targets = Object.fromEntries(places.map(({ id }, row) => [id, rowAt(row)]));
  return { picture, height: rowAt(places.length).y, targets };
}

export default { family: expansion, draw } satisfies FamilyDrawing<ExpansionFacts>;
