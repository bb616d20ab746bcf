/** Two stills on one time scale: a failover in which the HA master survives, and one in which it fails. */
import { BOOT_SECONDS } from '#course/models/cluster/failover-seconds.ts';
import { failoverTimes } from '#course/models/cluster/failover-timeline.ts';
import {
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  Label,
  minuteClockText,
  momentAt,
  secondsText,
  textWidth,
  WIDTHS,
} from '../authoring.ts';
import { failoverTexts } from './texts.ts';
import { type Axis, Bar, Track, xOf } from './time-axis.tsx';

const ROWS = { top: 52, pitch: 50, count: 4 } as const;
const TRACK_Y = ROWS.top + ROWS.count * ROWS.pitch - 10;

function frame({ lang, layout, timeouts, actions }: FrameInput): Frame {
  const text = failoverTexts(lang);
  const name = actions[0]?.name === 'fails' ? 'fails' : 'survives';
  const { lockAgeS } = failoverCase(timeouts);
  const masterLockAgeS = name === 'fails' ? lockAgeS : undefined;
  const { masterS, fenceS, recoveryS, startedS } = failoverTimes(timeouts, { lockAgeS, masterLockAgeS });
  const openS = startedS + BOOT_SECONDS;
  const axis: Axis = { left: 4, right: WIDTHS[layout] - 16, fromS: -lockAgeS, toS: 240 };
  const lock = { time: secondsText(timeouts.lockS) };
  const delay = { time: secondsText(timeouts.fenceDelayS) };
  const rows = [
    { label: text('master.lock', lock), fromS: -lockAgeS, toS: timeouts.lockS - lockAgeS, tone: 'degraded' },
    { label: text(`master.${name}.role`), fromS: 0, toS: masterS, tone: 'degraded' },
    { label: text('master.delay', delay), fromS: masterS, toS: fenceS, tone: 'unknown' },
    { label: text('master.start'), fromS: recoveryS, toS: openS, tone: 'healthy' },
  ] as const;
  const picture = (
    <>
      <Label x={axis.left} y={17} anchor="start" size={16} isBold>
        {text(`master.${name}.label`)}
      </Label>
      {rows.map(({ label, ...bar }, at) => {
        const y = ROWS.top + at * ROWS.pitch;
        const x = Math.min(xOf(axis, bar.fromS), WIDTHS[layout] - textWidth(label) - 4);
        const hasLength = bar.toS > bar.fromS;
        return (
          <g key={at}>
            <Label x={x} y={hasLength ? y - 6 : y + 7} anchor="start" colour={hasLength ? 'ink' : 'muted'}>
              {label}
            </Label>
            {hasLength && <Bar axis={axis} y={y} {...bar} />}
          </g>
        );
      })}
      <Track axis={axis} y={TRACK_Y} downS={openS} />
    </>
  );
  return {
    picture,
    result: text('master.result', { downtime: `${minuteClockText(openS)}\u00a0min` }),
    detail: text(`master.${name}.detail`),
  };
}

export const MASTER: Figure = {
  texts: (lang) => {
    const text = failoverTexts(lang);
    return { title: text('master.title'), description: text('master.description') };
  },
  heights: { wide: TRACK_Y + 34, narrow: TRACK_Y + 34 },
  frame,
  stills: [momentAt(0, { survives: 0 }), momentAt(0, { fails: 0 })],
};
