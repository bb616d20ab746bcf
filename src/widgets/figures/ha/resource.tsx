/** The reader pulls the plug twice: before the shop is an HA resource, and after. */
import { Plus } from 'lucide-preact';
import {
  Disk,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  linear,
  momentAt,
  nextOf,
  timeOf,
} from '../authoring.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { type Cluster, failover, powerCut, RUNNING } from './cluster.ts';
import { HaDrawing, haFigure, haLayout, powerHandle } from './HaDrawing.tsx';
import { rowStartOf } from './ResourceList.tsx';
import { haTexts } from './texts.ts';

const DISK_HEIGHT = 42;
const LAYOUTS = { wide: haLayout('wide', DISK_HEIGHT), narrow: haLayout('narrow', DISK_HEIGHT) };

/** Without HA, the stopwatch runs on far beyond the time that a failover takes. */
const WAIT = { duration: 4, seconds: 1800 } as const;
/** Seconds of playback in which the shop boots on PMX1, and in which the mark reaches it. */
const BOOT = 1.2;
const MARKING = 1.2;

interface Step {
  readonly phase: 'plain' | 'down' | 'stranded' | 'back' | 'added' | 'recovering' | 'recovered';
  readonly cluster: Cluster;
  /** When the step has played out, and what the reader may do then. */
  readonly end: number;
  readonly next?: 'plug' | 'on' | 'add';
}

function stepOf(input: FrameInput): Step {
  const { time } = input;
  const [plug, on, add] = [timeOf(input, 'plug'), timeOf(input, 'on'), timeOf(input, 'add')];
  if (time >= add && time >= plug && plug > add) {
    const phase = time < plug + LAPSE.rest ? 'recovering' : 'recovered';
    return { phase, cluster: failover(input, time - plug), end: plug + LAPSE.rest };
  }
  if (time >= add) {
    const managed = Math.max(Number.EPSILON, eased(time, add, MARKING));
    return { phase: 'added', cluster: { ...RUNNING, managed }, end: add + MARKING, next: 'plug' };
  }
  if (time >= on) {
    const open = linear(time, on, BOOT);
    const cluster = { ...RUNNING, managed: 0, open, status: open < 1 ? 'starting' : 'open' } as const;
    return { phase: 'back', cluster, end: on + BOOT, next: 'add' };
  }
  if (time >= plug) {
    const waited = linear(time, plug, WAIT.duration);
    const cluster = { ...powerCut(time - plug), managed: 0, seconds: WAIT.seconds * waited ** 2 };
    return {
      phase: time < plug + WAIT.duration ? 'down' : 'stranded',
      cluster,
      end: plug + WAIT.duration,
      next: 'on',
    };
  }
  return { phase: 'plain', cluster: { ...RUNNING, managed: 0 }, end: 0, next: 'plug' };
}

function handleFor(input: FrameInput, action: NonNullable<Step['next']>): Handle {
  const places = LAYOUTS[input.layout];
  if (action !== 'add') return powerHandle(input, places, action);
  const label = haTexts(input.lang)('add');
  return { action, ...rowStartOf(places.list), icon: Plus, name: label, label, labelSide: 'right' };
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = haTexts(lang);
  const places = LAYOUTS[layout];
  const { phase, cluster, end, next } = stepOf(input);
  const offered = time >= end ? next : undefined;
  return {
    picture: (
      <HaDrawing
        input={input}
        places={places}
        cluster={cluster}
        handleAt={offered && (offered === 'add' ? 'list' : 'server')}
      >
        {[places.left, places.right].map(({ x, width }, at) => (
          <Disk
            key={at}
            x={x + 11}
            y={places.shelfY + 2}
            width={width - 22}
            height={DISK_HEIGHT}
            label={text(at === 0 || phase === 'recovered' ? 'disk' : 'replica')}
          />
        ))}
      </HaDrawing>
    ),
    result: text(`resource.${phase}.result`),
    detail: text(`resource.${phase}.detail`),
    handles: offered ? [handleFor(input, offered)] : [],
    nextStop: nextOf(time, [end]),
  };
}

const STRANDED = momentAt(WAIT.duration, { plug: 0 });
const ADDED = WAIT.duration + BOOT + MARKING;
const FIRST_TRY = momentAt(ADDED, { plug: 0, on: WAIT.duration, add: WAIT.duration + BOOT });

export const RESOURCE: Figure = {
  ...haFigure('resource', LAYOUTS),
  frame,
  stills: [
    STRANDED,
    { time: ADDED + LAPSE.rest, actions: [...FIRST_TRY.actions, { name: 'plug', at: ADDED }] },
  ],
  states: [STRANDED, momentAt(MARKING + LAPSE.rest, { add: 0, plug: MARKING })],
};
