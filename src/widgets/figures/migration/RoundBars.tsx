/** One bar for each round that has begun, as long as the round really takes. */
import { significant } from '#availability/notation/format-number.ts';
import {
  At,
  formatNumber,
  Label,
  type Lang,
  linear,
  minuteClockText,
  rounded,
  useLang,
} from '../authoring.ts';
import { SHOWN_ROUNDS, type Story } from './story.ts';
import { migrationTexts } from './texts.ts';

const ROW_PITCH = 19;
export const BARS_HEIGHT = 4 * ROW_PITCH;
/** The room for a round's name on the left of its bar, and for its time on the right. */
const ROOM = { name: 72, time: 80 } as const;
const SHORTEST_BAR = 2;

export const amountText = (value: number, unit: string, lang: Lang): string =>
  `${formatNumber(value, lang, significant(2))}\u00a0${unit}`;

export const timeText = (seconds: number, lang: Lang): string =>
  seconds < 60 ? amountText(seconds, 's', lang) : `${minuteClockText(Math.floor(seconds))}\u00a0min`;

interface Props {
  readonly story: Story;
  readonly elapsedS: number;
  readonly y: number;
  readonly width: number;
}

export function RoundBars({ story: { steps, spec, roundCount }, elapsedS, y, width }: Props) {
  const lang = useLang();
  const text = migrationTexts(lang);
  const longest = width - ROOM.name - ROOM.time;
  const hasMore = roundCount > SHOWN_ROUNDS;
  const isEndless = !Number.isFinite(roundCount);
  return (
    <At x={ROOM.name} y={y} opacity={linear(elapsedS, 0, 0.3)}>
      <path d={`M0 0V${BARS_HEIGHT}`} stroke="var(--line-strong)" />
      {(hasMore ? steps.slice(0, SHOWN_ROUNDS) : steps).map((step, at) => {
        const hasBegun = elapsedS >= step.start;
        const length = Math.max(SHORTEST_BAR, (longest * step.sentGiB) / spec.ramGiB);
        const filled = length * linear(elapsedS, step.start, step.end - step.start);
        const colour = step.isPause ? 'degraded' : 'data-sector';
        return (
          <At key={at} x={0} y={at * ROW_PITCH + 3} opacity={Number(hasBegun)}>
            <Label x={-7} y={11.5} anchor="end">
              {step.isPause ? text('pause') : text('round', { round: at + 1 })}
            </Label>
            <rect width={rounded(length)} height={13} fill="none" stroke={`var(--${colour})`} />
            <rect width={rounded(filled)} height={13} fill={`var(--${colour})`} />
            <Label x={length + 7} y={11.5} anchor="start" isBold>
              {timeText(step.realS, lang)}
            </Label>
          </At>
        );
      })}
      {hasMore && (
        <Label
          x={7}
          y={SHOWN_ROUNDS * ROW_PITCH + 14.5}
          anchor="start"
          colour={isEndless ? 'degraded' : 'ink'}
          isBold
        >
          {isEndless ? text('andSoOn') : text('roundsInAll', { count: roundCount })}
        </Label>
      )}
    </At>
  );
}
