/** The live picture of a host's ZFS pools and other disks. Fills its parent, which must have a height. */

import { LevelMeter } from '../../ui/drawings/Meter.tsx';
import { Disks, Vdev, Vdevs } from '../../ui/drawings/Pool.tsx';
import { Status, StatusIcon } from '../../ui/drawings/StatusIcon.tsx';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { type Controls, Part } from './Part.tsx';
import { PictureFrame, type PictureProps } from './PictureFrame.tsx';
import './pool.css';
import { announced } from '../../ui/announce/announced.ts';
import { usePicture } from './usePicture.ts';
import type { PoolItem, VdevItem } from './view.ts';

const loadPoolModel = () => importWithRetry(() => import('./model/pools.ts'));

function VdevList({ controls, vdevs }: { readonly controls: Controls; readonly vdevs: readonly VdevItem[] }) {
  return (
    <Vdevs>
      {vdevs.map(({ label, health, disks }, index) => (
        <Vdev
          key={`${index} ${label}`}
          heading={label}
          note={health && <Status tone={health.tone}>{health.status}</Status>}
        >
          <Disks>
            {disks.map((disk) => (
              <li key={disk.label}>
                <Part
                  controls={controls}
                  item={disk}
                  class="draw-disk"
                  details={disk.notes}
                  isStatic={!disk.canFail}
                >
                  <b>{disk.label}</b> <Status>{disk.status}</Status>
                  {disk.notes.map((note) => (
                    <span key={note}> {note}</span>
                  ))}
                </Part>
              </li>
            ))}
          </Disks>
        </Vdev>
      ))}
    </Vdevs>
  );
}

function Pool({ controls, pool }: { readonly controls: Controls; readonly pool: PoolItem }) {
  return (
    <div class="pic-pool" data-pool={pool.label} data-tone={pool.tone}>
      <div class="pic-pool-head">
        <Part controls={controls} item={pool} class="pic-pool-name">
          <b>{pool.label}</b> <StatusIcon /> <span>{pool.status}</span>
        </Part>
        {pool.bars.map(({ label, percent, tone }) => (
          <p key={label} class="pic-bar" data-tone={tone}>
            {label}
            <LevelMeter share={percent / 100} />
          </p>
        ))}
      </div>
      <VdevList controls={controls} vdevs={pool.vdevs} />
      {pool.notes.length > 0 && <p>{pool.notes.join(' ')}</p>}
    </div>
  );
}

export function PoolPicture(props: PictureProps & { readonly host: string }) {
  const lang = useLang();
  const { scene, host, canFault = true, conceal = false } = props;
  const picture = usePicture(
    scene,
    loadPoolModel,
    (model, world) => model.poolView(world, host, lang, conceal),
    [host, conceal],
  );
  return (
    <PictureFrame kind="pool" canFault={canFault} picture={picture}>
      {({ pools, otherDisks }, controls) => (
        <div class="pic-pools" tabIndex={canFault ? undefined : 0}>
          {pools.length === 0 && <p class="pic-no-pool">{controls.text('pool.none', { host })}</p>}
          {pools.map((pool) => (
            <Pool key={pool.key} controls={controls} pool={pool} />
          ))}
          {otherDisks.length > 0 && <VdevList controls={controls} vdevs={otherDisks} />}
          <p class="sr-only" {...announced}>
            {pools.map(({ name, status }) => `${name}: ${status}.`).join(' ')}
          </p>
        </div>
      )}
    </PictureFrame>
  );
}
