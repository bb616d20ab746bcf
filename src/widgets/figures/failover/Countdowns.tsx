/** The watchdog on PMX1, its lock as PMX2 sees it, and the renewals that travel to both. */
import {
  At,
  along,
  eased,
  type FrameInput,
  Label,
  linear,
  type Placement,
  type Point,
  Ring,
  rounded,
  shopFrontOf,
  type Tone,
} from '../authoring.ts';
import { layoutOf, TOP } from './layout.ts';
import { MOVE_S, type Story } from './story.ts';
import { failoverTexts } from './texts.ts';

const RING_RADIUS = 20;

function Renewal(place: Placement) {
  return (
    <At {...place}>
      <circle r={9} fill="var(--healthy)" />
      <path
        d="M4.5 1.5A4.7 4.7 0 1 1 3.6-3M4.4-5.2v3h-3"
        fill="none"
        stroke="var(--panel)"
        stroke-width={1.6}
      />
    </At>
  );
}

/** @param open how far the shackle has lifted, from 0 to 1 */
function Padlock({ open, ...place }: Placement & { readonly open: number }) {
  const lift = rounded(open * 12);
  return (
    <At {...place}>
      <path
        d={`M-7 0V${-9 - lift}a7 7 0 0 1 14 0v5`}
        fill="none"
        stroke="var(--degraded)"
        stroke-width={3.5}
      />
      <rect x={-12} y={-4} width={24} height={19} rx={3} fill="var(--degraded)" />
      <path d="M0 3v5" stroke="var(--panel)" stroke-width={3} />
    </At>
  );
}

interface Props {
  readonly input: FrameInput;
  readonly story: Story;
}

interface CountdownProps extends Props {
  readonly name: 'watchdog' | 'lock';
  readonly at: Point;
  readonly timeoutS: number;
  readonly tone: Tone;
}

function Countdown({ input: { lang, layout }, story, name, at, timeoutS, tone }: CountdownProps) {
  const text = failoverTexts(lang);
  const isOff = name === 'watchdog' && story.hasLostPower;
  const leftS = isOff ? 0 : Math.max(0, timeoutS - story.sinceRenewalS);
  const running = story.nowS < 0 ? 'renewed' : (`${name}.running` as const);
  const state = leftS > 0 ? running : 'runOut';
  const colour = story.nowS < 0 ? 'healthy' : tone;
  const beside =
    name === 'watchdog'
      ? ({ x: at.x - 31, anchor: 'end' } as const)
      : ({ x: at.x + 31, anchor: 'start' } as const);
  return (
    <>
      <Ring {...at} radius={RING_RADIUS} share={leftS / timeoutS} colour={colour}>
        {isOff ? undefined : String(Math.ceil(leftS))}
      </Ring>
      <Label {...(layout === 'wide' ? { ...beside, y: at.y - 4 } : { x: at.x, y: at.y + 39 })} isBold>
        {text(name)}
      </Label>
      {layout === 'wide' && !isOff && (
        <Label {...beside} y={at.y + 14} colour={colour}>
          {text(state)}
        </Label>
      )}
    </>
  );
}

export function Countdowns(props: Props) {
  const { input, story } = props;
  const { right, pmx1RightX, watchdog, lock } = layoutOf(input.layout);
  const { nowS, expiredS, renewal } = story;
  const source = { x: pmx1RightX - 11, y: TOP + 16 };
  const corner = { x: source.x, y: watchdog.y };
  const travelled = eased(renewal, 0.1, 0.85);
  const size = Math.min(linear(renewal, 0.05, 0.1), 1 - linear(renewal, 0.88, 0.1));
  const targets = [
    { ...watchdog, x: watchdog.x + RING_RADIUS },
    { ...lock, x: lock.x - RING_RADIUS },
  ];
  const front = shopFrontOf(right, input.layout);
  const fallen = eased(nowS, expiredS + MOVE_S, MOVE_S);
  return (
    <>
      {!story.wasMaster && (
        <Countdown {...props} name="watchdog" at={watchdog} timeoutS={story.watchdogS} tone="fenced" />
      )}
      <Countdown {...props} name="lock" at={lock} timeoutS={story.lockS} tone="degraded" />
      <Padlock
        x={front.x}
        y={front.y + 5 + 10 * fallen}
        open={eased(nowS, expiredS, MOVE_S)}
        opacity={1 - fallen}
      />
      {targets.map((target) => (
        <Renewal
          key={target.x}
          {...along([source, corner, target], travelled)}
          scale={size}
          opacity={1 - linear(nowS, 0, 2)}
        />
      ))}
    </>
  );
}
