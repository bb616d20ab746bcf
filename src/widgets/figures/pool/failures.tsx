/** The reader breaks disks: first of one mirror, and then of a pool of two. */
import { Hammer } from 'lucide-preact';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import {
  Block,
  between,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  type Lang,
  momentAt,
  nextOf,
  textsOfFigure,
} from '../authoring.ts';
import {
  BELOW_SHOP,
  LABEL_ROOM,
  lostBlocksIn,
  type PlacedDisk,
  POOL_HEIGHT,
  PoolFrames,
  planPool,
  poolTone,
  ShopOnPool,
  sectorPlace,
  shopBlockPlace,
} from './ExamplePoolDrawing.tsx';
import { MIRROR, poolOf, TANK } from './example-pool.ts';
import { poolTexts } from './texts.ts';

const ZVOL = 'vm-100-disk-0';
const READING_S = 1.5;
const ONE_MIRROR = poolOf([MIRROR, 'sda', 'sdb']);
/** A single vdev has no pool around it, so it moves up into the place of the pool's name. */
const MIRROR_TOP = BELOW_SHOP - 26;

export const listText = (names: readonly string[], lang: Lang): string =>
  new Intl.ListFormat(lang === 'en' ? 'en-GB' : lang).format(names);

/** The action is the disk's name. */
export function breakHandle({ name, x, y, width, height }: PlacedDisk, lang: Lang): Handle {
  return {
    action: name,
    x: x + width / 2,
    y: y + height + 16,
    icon: Hammer,
    label: poolTexts(lang)('break.label', { name }),
    name: poolTexts(lang)('break', { name }),
  };
}

function frame(input: FrameInput, { vdevs }: Pool, label?: string): Frame {
  const { lang, layout, time, actions } = input;
  const text = poolTexts(lang);
  const kind = vdevs.length > 1 ? 'pool' : 'mirror';
  const plan = planPool(vdevs, layout, kind === 'pool' ? BELOW_SHOP : MIRROR_TOP);
  const failed = actions.map(({ name }) => name);
  const last = actions.at(-1);
  const share = last ? eased(time, last.at, READING_S) : 1;
  const tone = poolTone(plan, failed);
  const isWorking = ({ name }: PlacedDisk): boolean => !failed.includes(name);
  const partner = plan.vdevs
    .find(({ disks }) => disks.some(({ name }) => name === last?.name))
    ?.disks.find(isWorking);
  const values = { failed: listText(failed, lang), lost: listText(lostBlocksIn(plan, failed), lang) };
  return {
    picture: (
      <>
        <ShopOnPool layout={layout} plan={plan} failed={failed} label={label} closing={share} />
        <PoolFrames plan={plan} failed={failed} note={kind === 'pool' ? '' : undefined} />
        {share < 1 &&
          partner?.sectors.map(({ label: name }, at) => (
            <Block
              key={name}
              {...between(sectorPlace(partner, at), shopBlockPlace(plan, layout, name), share)}
              width={28}
              state="new"
            >
              {name}
            </Block>
          ))}
      </>
    ),
    result: text(`${kind}.${tone}.result`),
    detail: text(`${kind}.${tone}.detail`, values),
    handles:
      tone === 'failed'
        ? []
        : plan.vdevs.flatMap(({ disks }) => disks.filter(isWorking).map((disk) => breakHandle(disk, lang))),
    nextStop: last && nextOf(time, [last.at + READING_S]),
  };
}

const heightsFrom = (top: number) => ({
  wide: top + POOL_HEIGHT + LABEL_ROOM,
  narrow: top + POOL_HEIGHT + LABEL_ROOM,
});

export const MIRROR_FAILURES: Figure = {
  texts: textsOfFigure(poolTexts, 'mirror'),
  heights: heightsFrom(MIRROR_TOP),
  frame: (input) => frame(input, ONE_MIRROR),
  stills: [momentAt(0), momentAt(2, { sda: 0 })],
};

const SPREAD = momentAt(2, { sda: 0, sdc: 0 });
const TOGETHER = momentAt(2, { sda: 0, sdb: 0 });

export const POOL_FAILURES: Figure = {
  texts: textsOfFigure(poolTexts, 'tank'),
  heights: heightsFrom(BELOW_SHOP),
  frame: (input) => frame(input, TANK),
  stills: [SPREAD, TOGETHER],
  states: [momentAt(0), SPREAD, TOGETHER],
};

/** The same pool, with the name that Proxmox VE gives to the shop's disk. */
export const NAMED_ZVOL: Figure = {
  ...POOL_FAILURES,
  frame: (input) => frame(input, TANK, poolTexts(input.lang)('zvol', { name: ZVOL })),
};
