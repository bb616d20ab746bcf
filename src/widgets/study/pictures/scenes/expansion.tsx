/** One row for each vdev. The command is tried on each row in turn, and its outcome stays there. */
import {
  type ExpansionFacts,
  expansion,
  expansionTexts,
  placesOf,
  poolTb,
} from '../../../../course/quiz/pictures/families/expansion.ts';
import { Block } from '../../../ui/drawings/cast/Block.tsx';
import { type Box, between, type Point } from '../../../ui/drawings/cast/geometry.ts';
import { Label } from '../../../ui/drawings/cast/Label.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { PoolDisk, VdevFrame } from '../parts/Vdevs.tsx';
import { type Drawing, EVENT_S, SCENE_WIDTH, type Scene, type SceneInput } from '../scene.ts';

const rowAt = (row: number): Box => ({ x: 2, y: 52 + row * 66, width: SCENE_WIDTH - 4, height: 61 });
/** Row -1 holds the new disks. */
const slotAt = (row: number, slot: number): Point => ({
  x: 151 + slot * 36,
  y: row < 0 ? 25 : rowAt(row).y + 30,
});

function draw({ facts, lang, time, chosen }: SceneInput<ExpansionFacts>): Drawing {
  const text = expansionTexts(lang);
  const places = placesOf(facts, lang);
  const turnS = EVENT_S / places.length;
  const disk = (tb: number) => ({ label: text('size', { tb }), width: 34 });
  // The pool may not have room to lose two vdevs, so only one is shown leaving.
  const removable = places.filter(({ right }) => right && facts.task === 'remove');
  const leaving = removable.find(({ id }) => chosen.includes(id)) ?? removable[0];
  const receivers = facts.vdevs.flatMap((one, row) =>
    poolTb([one]) > 0 && places[row] !== leaving ? row : [],
  );
  const rows = places.map((place, row) => {
    const { id, title, detail, disks, right, reason, tb = 0, slots = [] } = place;
    const share = eased(time, row * turnS, turnS * 0.9);
    const tone = share < 1 ? undefined : right ? 'healthy' : 'failed';
    const { x, y } = rowAt(row);
    const isMoving = place === leaving && reason === 'moved' && share > 0 && share < 1;
    return (
      <g key={id}>
        <VdevFrame {...rowAt(row)} tone={tone} />
        <Label x={x + 7} y={y + 18} anchor="start" isBold>
          {title}
        </Label>
        <Label x={x + 7} y={y + 35} anchor="start" colour="muted">
          {detail}
        </Label>
        {tone && (
          <Label x={x + 7} y={y + 52} anchor="start" colour={tone}>
            {text(`note.${reason}`, { tb })}
          </Label>
        )}
        {disks.map((size, slot) => (
          <PoolDisk
            key={slot}
            {...slotAt(row, slot)}
            {...disk(size)}
            state={place === leaving && tone ? 'missing' : 'present'}
            opacity={slots.includes(slot) ? 1 - share : 1}
          />
        ))}
        {facts.task === 'grow' &&
          share > 0 &&
          slots.map((slot, at) => (
            <PoolDisk
              key={slot}
              {...between(slotAt(-1, 3 + at), slotAt(row, slot), share)}
              {...disk(facts.newTb)}
              state="new"
            />
          ))}
        {isMoving &&
          receivers.map((other) => (
            <Block key={other} {...between(slotAt(row, 3), slotAt(other, 3), share)} />
          ))}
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
          <Label x={236} y={30} anchor="end" colour="muted">
            {text('tray')}
          </Label>
          {Array.from({ length: facts.newDisks }, (_, at) => (
            <PoolDisk key={at} {...slotAt(-1, 3 + at)} {...disk(facts.newTb)} state="new" />
          ))}
        </>
      )}
      {rows}
    </>
  );
  const targets = Object.fromEntries(places.map(({ id }, row) => [id, rowAt(row)]));
  return { picture, height: rowAt(places.length).y + 4, targets };
}

export default { family: expansion, draw } satisfies Scene<ExpansionFacts>;
