/** Parts of the cast as small pictures in HTML. `--guest` is a guest's width, and `--diamond` the QDevice's. */
import { Disk } from './cast/Disk.tsx';
import { QDevice } from './cast/QDevice.tsx';
import { EmptyLot, GUEST_SIZE, Guest, Shop } from './cast/Shop.tsx';
import './node.css';
import type { Tone } from './StatusIcon.tsx';

/** With room for the strokes. */
const VIEW_BOX = `${-GUEST_SIZE.width / 2 - 1} -1 ${GUEST_SIZE.width + 2} ${GUEST_SIZE.height + 2}`;

const SHUTTERS: Partial<Record<Tone, number>> = { healthy: 1, degraded: 0.5 };

interface Props {
  readonly isShop: boolean;
  readonly tone: Tone;
  /** How far the shutter is up, from 0 to 1. Without it, the tone decides. */
  readonly open?: number | undefined;
}

export function GuestMark({ isShop, tone, open = SHUTTERS[tone] ?? 0 }: Props) {
  const Building = isShop ? Shop : Guest;
  return (
    <svg class="draw-building" viewBox={VIEW_BOX} aria-hidden="true">
      <Building x={0} y={0} tone={tone} open={open} />
    </svg>
  );
}

/** A guest's replica: its disk, in the place where the guest could run. */
export function ReplicaMark() {
  return (
    <svg class="draw-building" viewBox={VIEW_BOX} aria-hidden="true">
      <EmptyLot x={0} y={0} />
      <Disk x={-22} y={26} width={44} height={34} />
    </svg>
  );
}

/** The QDevice, or a disk for a storage server. Its light shows the nearest `data-tone`. */
export function QDeviceMark({ isStorage }: { readonly isStorage?: boolean | undefined }) {
  return (
    <span class="draw-qdevice">
      <svg viewBox="-20 -20 40 40" aria-hidden="true">
        {isStorage ? <Disk x={-17} y={-19} width={34} height={38} /> : <QDevice x={0} y={0} />}
      </svg>
      <span class="sign" aria-hidden="true" />
    </span>
  );
}
