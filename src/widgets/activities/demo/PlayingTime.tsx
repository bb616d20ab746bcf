/** The player's elapsed and total time, and its speed. */
import { useEffect } from 'preact/hooks';
import { separators } from '#i18n/language.ts';
import { readStorage, writeStorage } from '../../ui/browser/web-storage.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { type PlayerProps, useElapsedMs } from './controls.ts';
import { demoTexts } from './texts.ts';
import { lengthMs, timeText } from './timeline.ts';

const SPEEDS = [1, 1.5, 2] as const;
const SPEED_KEY = 'quorate-demo-speed';

export function PlayingTime(props: PlayerProps) {
  const elapsed = timeText(useElapsedMs(props));
  const total = timeText(lengthMs(props.steps));
  const label = demoTexts(useLang())('time', { elapsed, total });
  return (
    <span class="demo-time" role="timer" aria-label={label} title={label}>
      <b>{elapsed}</b> / {total}
    </span>
  );
}

export function SpeedChoice({ controls }: PlayerProps) {
  const lang = useLang();
  const label = demoTexts(lang)('speed');
  useEffect(
    () => controls.setSpeed(SPEEDS.find((speed) => String(speed) === readStorage(SPEED_KEY)) ?? 1),
    [],
  );
  return (
    <select
      class="demo-speed"
      aria-label={label}
      title={label}
      value={controls.speed.value}
      onChange={({ currentTarget }) => {
        controls.setSpeed(Number(currentTarget.value));
        writeStorage(SPEED_KEY, currentTarget.value);
      }}
    >
      {SPEEDS.map((speed) => (
        <option
          key={speed}
          value={speed}
        >{`${String(speed).replace('.', separators[lang].decimal)}×`}</option>
      ))}
    </select>
  );
}
