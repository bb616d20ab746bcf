/** The failed PMX1 returns. The reader just switches it on, or first rescues the orders that only it has. */
import { LifeBuoy, Power } from 'lucide-preact';
import {
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  linear,
  liveFigureTexts,
  momentAt,
  nextOf,
  phaseAt,
  textsOfFigure,
  timeOf,
} from '../authoring.ts';
import { LAST_CONFIRMED, LAST_COPIED } from './LastOrders.tsx';
import { PLACES } from './layout.ts';
import { ReturnDrawing } from './ReturnDrawing.tsx';
import { replicationTexts } from './texts.ts';

/** Seconds of playback after each choice. `seen` lets a reader who steps see the first sentence. */
const ON = { seen: 0.3, wiping: 2.2, lost: 3.8 } as const;
const RESCUE = { seen: 0.5, renaming: 2, resumed: 4.4, saved: 8 } as const;

/** What the job does in each phase. The rescue follows the guide "After a failover". */
const JOB = {
  off: 'waiting',
  back: 'running',
  lost: 'done',
  paused: 'paused',
  renaming: 'paused',
  resumed: 'running',
  saved: 'done',
} as const;

function choices({ lang }: FrameInput): readonly Handle[] {
  const [text, common] = [replicationTexts(lang), liveFigureTexts(lang)];
  const row = { y: 23, labelSide: 'right' } as const;
  const [name, label] = [common('switchOn.name', { name: 'PMX1' }), common('switchOn')];
  return [
    { ...row, x: 26, action: 'on', icon: Power, name, label },
    { ...row, x: 182, action: 'rescue', icon: LifeBuoy, name: text('rescue.name'), label: text('rescue') },
  ];
}

function frame(input: FrameInput): Frame {
  const { lang, time } = input;
  const text = replicationTexts(lang);
  const [on, rescue] = [timeOf(input, 'on'), timeOf(input, 'rescue')];
  const starts = {
    back: on,
    lost: on + ON.lost,
    paused: rescue,
    renaming: rescue + RESCUE.renaming,
    resumed: rescue + RESCUE.resumed,
    saved: rescue + RESCUE.saved,
  };
  const phase = phaseAt(time, 'off', starts);
  const orders = { first: LAST_COPIED + 1, last: LAST_CONFIRMED };
  return {
    picture: (
      <ReturnDrawing
        input={input}
        isOn={phase !== 'off' && phase !== 'paused'}
        job={JOB[phase]}
        aside={eased(time, starts.renaming + 0.6, 1.5)}
        sent={linear(time, on + ON.seen, 3) + linear(time, starts.resumed + 0.2, 3.2)}
        wiped={linear(time, on + ON.wiping, 1.2)}
      />
    ),
    result: text(`return.${phase}.result`, orders),
    detail: text(`return.${phase}.detail`),
    handles: phase === 'off' ? choices(input) : [],
    nextStop: nextOf(time, [...Object.values(starts), on + ON.seen, rescue + RESCUE.seen]),
  };
}

const heightOf = ({ target: { server } }: typeof PLACES.wide): number => server.y + server.height + 8;
const LOST = momentAt(ON.lost, { on: 0 });
const SAVED = momentAt(RESCUE.saved, { rescue: 0 });

export const RETURN: Figure = {
  texts: textsOfFigure(replicationTexts, 'return'),
  heights: { wide: heightOf(PLACES.wide), narrow: heightOf(PLACES.narrow) },
  frame,
  // The player's dots follow the last still, which is the danger.
  stills: [SAVED, LOST],
  states: [momentAt(0), LOST, SAVED],
};
