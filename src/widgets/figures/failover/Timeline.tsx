/** The watchdog above the lock on one time axis, each followed by what happens when it runs out. */
import { eased, type FrameInput, secondsText } from '../authoring.ts';
import { layoutOf } from './layout.ts';
import { MOVE_S, type Story } from './story.ts';
import { failoverTexts } from './texts.ts';
import { BAR_HEIGHT, Bar, Track, xOf } from './time-axis.tsx';

export function Timeline({ input, story }: { readonly input: FrameInput; readonly story: Story }) {
  const { lang, layout } = input;
  const text = failoverTexts(lang);
  const { barYs, trackY } = layoutOf(layout);
  const axis = { ...layoutOf(layout).axis, toS: story.axisS };
  const { nowS, lockAgeS, resetS, expiredS, startedS, openS, wasMaster } = story;
  // A measured run shows only the parts that add up to its downtime.
  const hasWatchdog = !wasMaster;
  const upper = { axis, nowS, y: barYs[0] };
  const lower = { axis, nowS, y: barYs[1] };
  const from = (seconds: number) => ({ fromS: seconds, opacity: eased(nowS, seconds, MOVE_S / 2) });
  const playhead = xOf(axis, Math.max(0, nowS));
  return (
    <>
      {barYs.slice(hasWatchdog ? 0 : 1).map((y) => (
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
        <path d={`M${playhead} ${barYs[1] + BAR_HEIGHT}V${trackY}`} stroke="var(--ink)" stroke-width={1.5} />
      )}
      {hasWatchdog && (
        <Bar {...upper} fromS={-lockAgeS} toS={resetS} tone="fenced">
          {text(`bar.watchdog.${layout}`, { time: secondsText(story.watchdogS) })}
        </Bar>
      )}
      {hasWatchdog && (
        <Bar {...upper} {...from(resetS)} toS={expiredS} tone="unknown">
          {text(`bar.margin.${layout}`)}
        </Bar>
      )}
      <Bar {...lower} fromS={-lockAgeS} toS={expiredS} tone="degraded">
        {text('bar.lock', { time: secondsText(story.lockS) })}
      </Bar>
      <Bar {...lower} {...from(wasMaster ? startedS : expiredS)} toS={openS} tone="healthy">
        {wasMaster ? text('bar.boot', { time: secondsText(openS - startedS) }) : text('bar.start')}
      </Bar>
      {wasMaster && (
        <Bar {...lower} {...from(expiredS)} toS={startedS} tone="degraded">
          {text('bar.master', { time: secondsText(startedS - expiredS) })}
        </Bar>
      )}
      <Track axis={axis} y={trackY} downS={Math.min(nowS, openS)} />
    </>
  );
}
