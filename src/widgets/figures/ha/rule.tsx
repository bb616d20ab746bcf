/** A rule prefers PMX1. The reader pulls its plug and switches it on again, and the shop comes back. */
import { Label } from '../../ui/drawings/cast/Label.tsx';
import type { Figure, Frame, FrameInput } from '../../ui/live-figure/figure.ts';
import { momentAt, nextOf, timeOf } from '../../ui/live-figure/time.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { failover, MIGRATION, migration, RUNNING } from './cluster.ts';
import { HaScene, haFigure, haLayout, powerHandle } from './HaScene.tsx';
import { haTexts } from './texts.ts';

const SIGN_HEIGHT = 44;
const LAYOUTS = { wide: haLayout('wide', SIGN_HEIGHT), narrow: haLayout('narrow', SIGN_HEIGHT) };

/** What the rule says about each node. */
function Priorities({ lang, layout }: FrameInput) {
  const text = haTexts(lang);
  const { left, right, shelfY } = LAYOUTS[layout];
  return (
    <>
      {[left, right].map(({ x, width }, at) => (
        <g key={at}>
          <rect
            x={x + 8}
            y={shelfY}
            width={width - 16}
            height={SIGN_HEIGHT}
            rx={6}
            fill="var(--sunken)"
            stroke={at === 0 ? 'var(--ink)' : 'var(--line)'}
            stroke-width={1.5}
          />
          <Label x={x + width / 2} y={shelfY + 18} isBold={at === 0}>
            {text(at === 0 ? 'rule.preferred' : 'rule.fallback')}
          </Label>
          <Label x={x + width / 2} y={shelfY + 36} colour="muted">
            {text(at === 0 ? 'rule.high' : 'rule.low')}
          </Label>
        </g>
      ))}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = haTexts(lang);
  const places = LAYOUTS[layout];
  const [plug, on] = [timeOf(input, 'plug'), timeOf(input, 'on')];
  const phases = [
    ['returned', on + MIGRATION.end],
    ['returning', on],
    ['failed', plug + LAPSE.open],
    ['down', plug],
  ] as const;
  const phase = phases.find(([, from]) => time >= from)?.[0] ?? 'running';
  const untilReturn = time >= plug ? failover(input, time - plug) : RUNNING;
  const isWaiting = phase === 'running' || (phase === 'failed' && time >= plug + LAPSE.rest);
  return {
    picture: (
      <HaScene
        input={input}
        places={places}
        cluster={time >= on ? migration('PMX1', time - on) : untilReturn}
      >
        <Priorities {...input} />
      </HaScene>
    ),
    result: text(`rule.${phase}.result`),
    detail: text(`rule.${phase}.detail`),
    handles: isWaiting ? [powerHandle(input, places, phase === 'running' ? 'plug' : 'on')] : [],
    nextStop: nextOf(time, [plug + LAPSE.rest, on + MIGRATION.end]),
  };
}

const FAILED = momentAt(LAPSE.rest, { plug: 0 });
const RETURNED = momentAt(LAPSE.rest + MIGRATION.end, { plug: 0, on: LAPSE.rest });

export const RULE: Figure = {
  ...haFigure('rule', LAYOUTS),
  frame,
  stills: [FAILED, RETURNED],
  states: [momentAt(0), FAILED, RETURNED],
};
