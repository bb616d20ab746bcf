/** What travels on the LAN: the backup's blocks, and the heartbeats that end up behind them. */
import { At, along, Heart, lengthOf, type Route } from '../authoring.ts';

/** Units per second, on a free cable and in the jam. */
const SPEED = { free: 130, jammed: 7 } as const;
const BLOCK_PITCH = 26;
const HEART = { everyS: 0.5, queuePitch: 18 } as const;
/** The blocks ahead of the first heartbeat that has to wait. */
const BLOCKS_AHEAD = 11;
const TRAIN = BLOCKS_AHEAD * BLOCK_PITCH;

/** Seconds from the backup's start until its blocks fill the cable. */
export const JAMMED_AFTER = 3;

const countTo = (length: number): readonly number[] => Array.from({ length }, (_, at) => at);

/** How far the first block has come. */
function frontAt(age: number): number {
  return SPEED.free * Math.min(age, JAMMED_AFTER) + SPEED.jammed * Math.max(0, age - JAMMED_AFTER);
}

/** Things grow out of a route's start and shrink into its end. */
function placeOn(route: Route, offset: number) {
  const length = lengthOf(route);
  const scale = Math.min(1, offset / 12, (length - offset) / 12);
  return { ...along(route, Math.max(0, offset) / length), scale, opacity: scale > 0 ? 1 : 0 };
}

interface BlocksProps {
  readonly route: Route;
  /** Seconds since the backup started. */
  readonly age: number;
  /** Whether heartbeats follow the first blocks. Otherwise, the blocks have the cable to themselves. */
  readonly isShared: boolean;
}

export function BackupBlocks({ route, age, isShared }: BlocksProps) {
  if (age <= 0) return null;
  const front = isShared ? frontAt(age) : SPEED.free * age;
  return (
    <>
      {countTo(isShared ? BLOCKS_AHEAD : Math.ceil(front / BLOCK_PITCH)).map((at) => (
        <At key={at} {...placeOn(route, front - (at + 0.5) * BLOCK_PITCH)}>
          <rect
            x={-11}
            y={-11}
            width={22}
            height={22}
            rx={3}
            fill="var(--data-sector)"
            stroke="var(--sunken)"
            stroke-width={1.5}
          />
        </At>
      ))}
    </>
  );
}

interface HeartsProps {
  readonly route: Route;
  readonly time: number;
  /** When the backup started. Infinity if it has not. */
  readonly backup: number;
}

export function SharedHeartbeats({ route, time, backup }: HeartsProps) {
  const lastSent = Math.floor(Math.min(time, backup) / HEART.everyS) * HEART.everyS;
  const onTheirWay = Math.ceil(lengthOf(route) / SPEED.free / HEART.everyS);
  const age = time - backup;
  const room = Math.max(0, frontAt(age) - TRAIN);
  return (
    <>
      {countTo(onTheirWay).map((at) => (
        <Heart key={at} {...placeOn(route, (time - lastSent + at * HEART.everyS) * SPEED.free)} />
      ))}
      {countTo(Math.ceil(room / HEART.queuePitch)).map((at) => {
        const unhindered = (age - at * HEART.everyS) * SPEED.free - TRAIN;
        const queued = room - (at + 0.5) * HEART.queuePitch;
        const isWaiting = queued < unhindered && age >= JAMMED_AFTER;
        return (
          <Heart
            key={`behind ${at}`}
            {...placeOn(route, Math.min(unhindered, queued))}
            tone={isWaiting ? 'degraded' : 'healthy'}
          />
        );
      })}
    </>
  );
}
