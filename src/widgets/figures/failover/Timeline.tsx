/** The watchdog above the lock on one time axis, each followed by what happens when it runs out. */
import { secondsText } from '../../../i18n/duration.ts';
import { mix } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import type { FrameInput } from '../../ui/live-figure/figure.ts';
import { eased, timeOf } from '../../ui/live-figure/time.ts';
import { layoutOf } from './layout.ts';
import { MOVE_S, SHORTENING, type Story } from './story.ts';
import { failoverTexts } from './texts.ts';
import { BAR_HEIGHT, Bar, Track, xOf } from './time-axis.tsx';

export function Timeline({ input, story }: { readonly input: FrameInput; readonly story: Story }) {
  const { lang, layout, time, timeouts } = input;
  const text = failoverTexts(lang);
  const { lanes, trackY } = layoutOf(layout);
  const axis = { ...layoutOf(layout).axis, toS: story.axisS };
  const { nowS, lockAgeS, resetS, expiredS, startedS, openS, isLockShort, wasMaster } = story;
  // A measured run shows only the parts that add up to its downtime.
  const hasWatchdog = !wasMaster;
  const upper = { axis, nowS, y: lanes[0] };
  const lower = { axis, nowS, y: lanes[1] };
  const from = (seconds: number) => ({ fromS: seconds, opacity: eased(nowS, seconds, MOVE_S / 2) });
  const lock = { time: secondsText(story.lockS) };
  const drawnLockS = mix(timeouts.lockS, story.lockS, eased(time, timeOf(input, 'shorten'), SHORTENING));
  const playhead = xOf(axis, Math.max(0, nowS));
  return (
    <>
      {lanes.slice(hasWatchdog ? 0 : 1).map((y) => (
        <rect
          key={y}
          x={axis.left}
          y={y}
          width={axis.right - axis.left}
          height={BAR_HEIGHT}
          rx={4}
          fill="var(--line)"
          opacity={0.4}
        />
      ))}
      {nowS >= 0 && (
        <path d={`M${playhead} ${lanes[1] + BAR_HEIGHT}V${trackY}`} stroke="var(--ink)" stroke-width={1.5} />
      )}
      {hasWatchdog && (
        <Bar {...upper} fromS={-lockAgeS} toS={resetS} tone="fenced">
          {text(`bar.watchdog.${layout}`, { time: secondsText(story.watchdogS) })}
        </Bar>
      )}
      {hasWatchdog && expiredS > resetS && (
        <Bar {...upper} {...from(resetS)} toS={expiredS} tone="unknown">
          {text(`bar.margin.${layout}`)}
        </Bar>
      )}
      <Bar {...lower} fromS={-lockAgeS} toS={drawnLockS - lockAgeS} tone="degraded">
        {isLockShort ? lock.time : text('bar.lock', lock)}
      </Bar>
      {isLockShort && (
        <Label
          x={xOf(axis, drawnLockS) + 4}
          y={lower.y + 17}
          anchor="start"
          opacity={1 - from(startedS).opacity}
        >
          {text('lock')}
        </Label>
      )}
      {isLockShort ? (
        <>
          <Bar {...lower} {...from(startedS)} toS={resetS} tone="failed" />
          <Label
            x={xOf(axis, resetS) + 8}
            y={lower.y + 17}
            anchor="start"
            colour="failed"
            opacity={from(startedS).opacity}
          >
            {text('bar.twice')}
          </Label>
        </>
      ) : (
        <Bar {...lower} {...from(wasMaster ? startedS : expiredS)} toS={openS} tone="healthy">
          {wasMaster ? text('bar.boot', { time: secondsText(openS - startedS) }) : text('bar.start')}
        </Bar>
      )}
      {wasMaster && (
        <Bar {...lower} {...from(expiredS)} toS={startedS} tone="degraded">
          {text('bar.master', { time: secondsText(startedS - expiredS) })}
        </Bar>
      )}
      <Track axis={axis} y={trackY} downS={Math.min(nowS, openS)} />
    </>
  );
}
