/**
 * Meters that show an amount against a limit. They are hidden from screen readers, so the text beside them must give
 * the same information.
 */
import { slotOf, Vote, VoteTray } from './cast/Vote.tsx';
import './meter.css';

interface CountProps {
  readonly count: number;
  readonly total: number;
  readonly needed: number;
  /** The number of tokens that are a QDevice's votes. */
  readonly fromDevice?: number;
}

const TRAY = { pitch: 35, height: 38 };

/** A token for each vote or copy, in a tray that frames those that are needed. */
export function CountMeter({ count, total, needed, fromDevice = 0 }: CountProps) {
  const width = total * TRAY.pitch + 4;
  const tray = { x: width / 2, y: TRAY.height / 2 };
  return (
    <svg
      class="draw-count"
      viewBox={`0 0 ${width} ${TRAY.height}`}
      aria-hidden="true"
      style={{ '--cells': total }}
    >
      <VoteTray {...tray} slots={total} needed={needed} isQuorate={count >= needed} />
      {Array.from({ length: Math.min(count, total) }, (_, at) => (
        <Vote key={at} {...slotOf(tray, total, at)} from={at < count - fromDevice ? 'self' : 'qdevice'} />
      ))}
    </svg>
  );
}

/** A bar in the colour of the nearest `data-tone`, filled to `share` from 0 to 1. */
export function LevelMeter({ share }: { readonly share: number }) {
  return <span class="draw-level" aria-hidden="true" style={{ '--share': share }} />;
}
