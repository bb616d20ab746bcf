/** One disk of each vdev fails in turn, and is put back. The weakest vdev comes last, and its disk stays broken. */
import {
  layoutNote,
  type PoolFacts,
  pool,
  poolTexts,
  titleOf,
  type Vdev,
  vdevsOf,
} from '../../../../course/quiz/pictures/families/pool.ts';
import { isHelper } from '../../../../course/quiz/pictures/vdev-kinds.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { Badge, Label, ToneSign } from '../../../ui/drawings/cast/Label.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { placeVdevs, type VdevLook, Vdevs } from '../parts/Vdevs.tsx';
import { type Drawing, EVENT_S, SCENE_WIDTH, type Scene, type SceneInput } from '../scene.ts';

const TOP = 34;

function draw({ facts, lang, time, chosen }: SceneInput<PoolFacts>): Drawing {
  const text = poolTexts(lang);
  const vdevs = vdevsOf(facts);
  const places = placeVdevs(
    facts.vdevs.map(({ disks }) => disks),
    TOP,
  );
  const strength = ({ kind, margin }: Vdev): number => (isHelper(kind) ? vdevs.length : margin);
  const order = vdevs.toSorted((a, b) => strength(b) - strength(a));
  const turnS = EVENT_S / order.length;
  const turn = Math.min(Math.ceil(time / turnS), order.length) - 1;
  const tried = order[turn];
  const victim = tried?.intact.find((disk) => chosen.includes(disk)) ?? tried?.intact[0];
  const isLost = Boolean(tried?.fatal.length);
  const lookOf = (vdev: Vdev): VdevLook => {
    const { kind, margin, fatal } = vdev;
    const title = titleOf(vdev, lang);
    const disks = vdev.disks.map((disk) =>
      disk.label === victim ? { ...disk, state: 'broken' as const } : disk,
    );
    if (order.indexOf(vdev) > turn) return { title, disks, note: layoutNote(vdev, lang) };
    const note = isHelper(kind) ? text('note.helper') : text('note.margin', { margin });
    return { title, disks, note, tone: fatal.length > 0 ? 'failed' : 'healthy' };
  };
  const targets = vdevs.flatMap(({ disks }, index) =>
    (places.vdevs[index]?.disks ?? []).flatMap((box, at) => {
      const disk = disks[at];
      return disk && disk.state !== 'broken' ? [[disk.label, box] as const] : [];
    }),
  );
  const legend = [
    ...(facts.failed.length > 0 ? (['failed'] as const) : []),
    ...(facts.resilvering.length > 0 ? (['degraded'] as const) : []),
  ];
  const picture = (
    <>
      <Label x={8} y={21} anchor="start" isBold>
        {text('pool')}
      </Label>
      {victim && (
        <Badge
          x={SCENE_WIDTH / 2 + 40}
          y={16}
          tone={isLost ? 'failed' : 'healthy'}
          scale={0.8 + 0.2 * eased(time, turn * turnS, 0.2)}
        >
          {text(isLost ? 'badge.lost' : 'badge.running', { disk: victim })}
        </Badge>
      )}
      <Vdevs vdevs={vdevs.map(lookOf)} top={TOP} />
      {legend.map((tone, at) => (
        <At key={tone} x={14 + at * 84} y={places.bottom + 10}>
          <ToneSign x={0} y={0} tone={tone} />
          <Label x={11} y={5} anchor="start" colour="muted">
            {text(`legend.${tone}`)}
          </Label>
        </At>
      ))}
    </>
  );
  return { picture, height: places.bottom + 22, targets: Object.fromEntries(targets) };
}

export default { family: pool, draw } satisfies Scene<PoolFacts>;
