/** ZFS from the bottom up: disks make a mirror, mirrors make a pool, and the pool holds the disk of a VM. */
import de from '../../../../../content/i18n/figure-pool.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-pool.en.json' with { type: 'json' };
import { isVdevLost } from '../../../../course/models/expansion/failure.ts';
import type { PoolVdev } from '../../../../course/models/expansion/pool.ts';
import { fillDisks, lostBlocks } from '../../../../course/models/pool-design/blocks.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';
import { vdevName } from '../../../../simulator/zfs/planner/format.ts';
import { GuestPill } from '../../../../widgets/ui/drawings/Node.tsx';
import { Vdevs } from '../../../../widgets/ui/drawings/Pool.tsx';
import { MIRROR, poolOf, TANK } from '../disks/example-pool.ts';
import { PoolFrame, VdevFrame } from '../disks/PoolDrawing.tsx';
import { Block, Caption, Links, Picture } from '../disks/parts.tsx';
import { diskTexts, listOf } from '../disks/texts.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import './pool.css';

const poolTexts = (lang: Lang) => textsFor(lang, { de, en });
const namesOf = (parts: readonly { readonly name: string }[]) => parts.map(({ name }) => name);

function vdevFrames(vdevs: readonly PoolVdev[], failed: readonly string[] = [], rowsPerTerabyte = 1.5) {
  return vdevs.map((vdev) => (
    <VdevFrame
      key={vdev.id}
      vdev={vdev}
      heading={`vdev: ${vdevName(vdev)}`}
      rowsPerTerabyte={rowsPerTerabyte}
      diskTone={({ name }) => (failed.includes(name) ? 'failed' : undefined)}
    />
  ));
}

/** Says which blocks each of the two mirrors holds. */
function placement(lang: Lang) {
  const [first = '', second = ''] = TANK.vdevs.map(({ blocks }) => listOf(lang, namesOf(blocks)));
  return { first, second };
}

function Mirror({ lang }: ViewProps) {
  const text = poolTexts(lang);
  const { vdevs } = poolOf([MIRROR, 'sda', 'sdb']);
  const values = {
    disks: listOf(lang, namesOf(vdevs.flatMap(({ disks }) => disks))),
    blocks: listOf(lang, namesOf(vdevs.flatMap(({ blocks }) => blocks))),
  };
  const picture = (
    <Picture class="pool-figure-mirror">
      <Vdevs>{vdevFrames(vdevs)}</Vdevs>
    </Picture>
  );
  const caption = <Caption result={text('mirror.result')}>{text('mirror.detail', values)}</Caption>;
  return <SmallFigure id="pool-mirror" title={text('mirror.title')} states={[{ picture, caption }]} />;
}

const FAILURES = [
  { name: 'none', failed: [] },
  { name: 'spread', failed: ['sda', 'sdc'] },
  { name: 'together', failed: ['sda', 'sdb'] },
] as const;

function Pool({ lang }: ViewProps) {
  const text = poolTexts(lang);
  const states = FAILURES.map(({ name, failed }) => {
    const isLost = TANK.vdevs.some((vdev) => isVdevLost(vdev, failed));
    const tone = isLost ? 'failed' : failed.length > 0 ? 'degraded' : 'healthy';
    const lost = TANK.vdevs.flatMap((vdev) => lostBlocks(fillDisks(vdev, vdev.blocks), failed));
    const values = { ...placement(lang), failed: listOf(lang, failed), lost: listOf(lang, lost) };
    return {
      label: text(`failure.${name}`),
      picture: (
        <Picture class="pool-figure">
          <PoolFrame lang={lang} status={{ tone, text: text(`${tone}.status`) }}>
            {vdevFrames(TANK.vdevs, failed)}
          </PoolFrame>
        </Picture>
      ),
      caption: <Caption result={text(`${tone}.result`)}>{text(`${tone}.detail`, values)}</Caption>,
    };
  });
  return <SmallFigure id="pool-pool" title={text('pool.title')} states={states} />;
}

function Zvol({ lang }: ViewProps) {
  const text = poolTexts(lang);
  const zvol = 'vm-100-disk-0';
  const blocks = namesOf(TANK.vdevs.flatMap((vdev) => vdev.blocks)).toSorted();
  const down = [{ top: 50, bottom: 50, direction: 'down' }] as const;
  const picture = (
    <Picture class="pool-figure">
      <GuestPill tone="healthy">{diskTexts(lang)('shop')}</GuestPill>
      <Links links={down} />
      <div class="disks-box pool-figure-zvol">
        <b>{text('zvol', { zvol })}</b>
        {blocks.map((name) => (
          <Block key={name}>{name}</Block>
        ))}
      </div>
      <Links links={down} />
      <PoolFrame lang={lang}>{vdevFrames(TANK.vdevs, [], 1)}</PoolFrame>
    </Picture>
  );
  const caption = (
    <Caption result={text('zvol.result', { zvol })}>{text('zvol.detail', placement(lang))}</Caption>
  );
  return <SmallFigure id="pool-zvol" title={text('zvol.title')} states={[{ picture, caption }]} />;
}

export const VIEWS: Views = { mirror: Mirror, pool: Pool, zvol: Zvol };
