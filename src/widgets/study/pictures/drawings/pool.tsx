/** Draws the quiz question on fatal disk failures. After the answer, one disk of each vdev fails in turn. */
import {
  layoutNote,
  type PoolFacts,
  pool,
  poolTexts,
  titleOf,
  troublesOf,
  type Vdev,
  vdevsOf,
} from '#course/quiz/pictures/families/pool.ts';
import { isHelper } from '#course/quiz/pictures/vdev-kinds.ts';
import { Badge, Label, LINE_HEIGHT } from '../../../ui/drawings/cast/Label.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, EVENT_S, type FamilyDrawing } from '../drawing.ts';
import { placeVdevs, type VdevLook, Vdevs } from '../parts/Vdevs.tsx';

const TOP = 34;

function draw({ facts, lang, time, chosen }: DrawingInput<PoolFacts>): Drawing {
  const text = poolTexts(lang);
  const vdevs = vdevsOf(facts);
  const places = placeVdevs(
    facts.vdevs.map(({ disks }) => disks),
    TOP,
  );
  const turnS = EVENT_S / vdevs.length;
  const turn = Math.floor((time / EVENT_S) * vdevs.length);
  const tried = time > 0 ? vdevs[turn] : undefined;
  const victim = tried?.intact.find((disk) => chosen.includes(disk)) ?? tried?.intact[0];
  const isLost = Boolean(tried?.fatal.length);
  const lookOf = (vdev: Vdev): VdevLook => {
    const { kind, at, fatal } = vdev;
    const title = titleOf(vdev, lang);
    const disks = vdev.disks.map((disk) =>
      disk.label === victim ? { ...disk, state: 'broken' as const } : disk,
    );
    if (at >= turn) return { title, disks, note: layoutNote(vdev, lang) };
    if (fatal.length > 0) return { title, disks, note: text('note.fatal'), tone: 'failed' };
    return { title, disks, note: text(isHelper(kind) ? 'note.helper' : 'note.redundant'), tone: 'healthy' };
  };
  const targets = vdevs.flatMap(({ disks }, index) =>
    (places.vdevs[index]?.disks ?? []).flatMap((box, at) => {
      const disk = disks[at];
      return disk && disk.state !== 'broken' ? [[disk.label, box] as const] : [];
    }),
  );
  const troubles = troublesOf(
    vdevs.flatMap(({ disks }) => disks),
    lang,
  );
  const picture = (
    <>
      <Label x={8} y={21} anchor="start" isBold>
        {text('pool')}
      </Label>
      {victim && (
        <Badge
          x={DRAWING_WIDTH / 2 + 40}
          y={16}
          tone={isLost ? 'failed' : 'healthy'}
          scale={0.8 + 0.2 * eased(time, turn * turnS, 0.2)}
        >
          {text(isLost ? 'badge.lost' : 'badge.running', { disk: victim })}
        </Badge>
      )}
      <Vdevs vdevs={vdevs.map(lookOf)} top={TOP} />
      <Label x={DRAWING_WIDTH / 2} y={places.bottom + 15}>
        {troubles.join('\n')}
      </Label>
    </>
  );
  return {
    picture,
    height: places.bottom + 5 + troubles.length * LINE_HEIGHT,
    targets: Object.fromEntries(targets),
  };
}

export default { family: pool, draw } satisfies FamilyDrawing<PoolFacts>;
