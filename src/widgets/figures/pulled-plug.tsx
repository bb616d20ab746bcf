/** What the figures on replication and HA share: the failover in a short time-lapse, and the QDevice. */
import { LanPath } from '../ui/drawings/cast/Cable.tsx';
import { along, type Point, type Route } from '../ui/drawings/cast/geometry.ts';
import { Label } from '../ui/drawings/cast/Label.tsx';
import { QDevice } from '../ui/drawings/cast/QDevice.tsx';
import type { Setting } from '../ui/live-figure/figure.ts';
import { linear, timeLapse } from '../ui/live-figure/time.ts';
import { failoverCase } from './failover-case.ts';

/** Seconds of playback after PMX1 has lost power. */
export const LAPSE = { closed: 0.4, started: 3.2, open: 4.6, rest: 5.8 } as const;

/** The real seconds since the power cut, and how far the shutter on PMX2 is up, `age` seconds of playback after it. */
export function failoverAt({ timeouts }: Setting, age: number) {
  const { startedS, openS } = failoverCase(timeouts);
  return {
    seconds: timeLapse(age, [
      [0, 0],
      [LAPSE.started, startedS],
      [LAPSE.open, openS],
    ]),
    open: linear(age, LAPSE.started, LAPSE.open - LAPSE.started),
  };
}

interface ThirdVoteProps {
  /** The way from PMX1 to PMX2. The QDevice sits at its middle. */
  readonly route: Route;
  readonly label: Point;
}

/** The QDevice with its connections to both nodes. */
export function ThirdVote({ route, label }: ThirdVoteProps) {
  return (
    <>
      <LanPath route={route} />
      <QDevice {...along(route, 0.5)} scale={0.85} />
      <Label {...label} colour="muted">
        QDevice
      </Label>
    </>
  );
}
