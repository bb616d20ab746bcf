/** The figures in which the reader takes votes away from two nodes, with and without a QDevice. HA is not yet on. */
import { Plug, Power, Scissors } from 'lucide-preact';
import {
  cutPoint,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  type Lang,
  liveFigureTexts,
  type Moment,
  mix,
  momentAt,
  nextOf,
  powerSwitchOf,
  textsOfFigure,
} from '../authoring.ts';
import { type Count, countOf, nodeName, type Situation } from './count.ts';
import { PairDrawing, pairLayout } from './PairDrawing.tsx';
import { type Change, currentCount, recountDuration } from './Recount.tsx';
import { quorumTexts } from './texts.ts';

/** The reader's actions. Each switches one part off, or on again. */
const SWITCHES = {
  cable: (now: Situation): Situation => ({ ...now, isCut: !now.isCut }),
  node: (now: Situation): Situation => ({ ...now, isFirstOff: !now.isFirstOff }),
  qdevice: (now: Situation): Situation => ({ ...now, qdevice: now.qdevice === 'on' ? 'off' : 'on' }),
} as const;
type Switch = keyof typeof SWITCHES;

const isSwitch = (name: string): name is Switch => Object.hasOwn(SWITCHES, name);

interface Step {
  readonly count: Count;
  /** Whether the shop runs on PMX1. Once it has stopped, only a node with quorum starts it again. */
  readonly isOpen: boolean;
}

/** The cluster before and after the reader's last action. */
function lastSteps(start: Situation, { actions }: Moment): readonly [before: Step, after: Step] {
  let after: Step = { count: countOf(start), isOpen: true };
  let before = after;
  for (const name of actions.map((action) => action.name).filter(isSwitch)) {
    before = after;
    const count = countOf(SWITCHES[name](before.count.situation), before.count);
    after = { count, isOpen: count.quorate.includes(1) || (before.isOpen && count.tallies.has(1)) };
  }
  return [before, after];
}

function sentenceFor(
  lang: Lang,
  { quorate, tallies, expected, situation }: Count,
): Pick<Frame, 'result' | 'detail'> {
  const text = quorumTexts(lang);
  const [winner] = quorate;
  const values = { total: tallies.get(winner ?? 2)?.total ?? 0, expected, node: nodeName(winner ?? 2) };
  const together = situation.qdevice === 'off' ? 'noSpare' : 'both';
  const alone = winner ? 'survivor' : 'stranded';
  const apart = winner ? 'one' : 'none';
  const key = situation.isFirstOff ? alone : situation.isCut ? apart : together;
  const reason = key === 'one' && winner === 2 ? 'kept' : key;
  return { result: text(`votes.${key}.result`, values), detail: text(`votes.${reason}.detail`, values) };
}

function handlesFor(
  { lang, layout }: FrameInput,
  headroom: number,
  now: Situation,
): Readonly<Record<Switch, Handle>> {
  const [text, common] = [quorumTexts(lang), liveFigureTexts(lang)];
  const { left, cable, qdevice } = pairLayout(layout, headroom);
  const power = (name: string, isOff?: boolean) => {
    const label = text(isOff ? 'switch.on' : 'switch.off', { name });
    const oneLine = label.replace('\n', ' ');
    return { icon: Power, name: oneLine, label: now.qdevice ? label : oneLine };
  };
  const middle = cutPoint(cable);
  // The handle leaves the gap in a cut cable free.
  const onCable = now.isCut
    ? { y: middle.y + 62, icon: Plug, name: text('repair.name'), label: text('repair') }
    : { icon: Scissors, name: text('cut.name'), label: common('cut') };
  return {
    cable: { action: 'cable', ...middle, ...onCable },
    node: {
      action: 'node',
      ...powerSwitchOf(left),
      ...power('PMX1', now.isFirstOff),
      labelSide: 'above',
    },
    qdevice: {
      action: 'qdevice',
      x: qdevice.x,
      y: qdevice.y + 38,
      ...power('QDevice', now.qdevice === 'off'),
      labelSide: 'right',
    },
  };
}

interface Variant {
  readonly name: 'twoNodes' | 'withoutQdevice' | 'qdevice';
  readonly start: Situation;
  readonly switches: readonly Switch[];
}

const SHUTTER_S = 0.5;

function votesFrame({ start, switches }: Variant, headroom: number, input: FrameInput): Frame {
  const { lang, time, actions } = input;
  const [text, common] = [quorumTexts(lang), liveFigureTexts(lang)];
  const [before, after] = lastSteps(start, input);
  const changedAt = actions.at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  const change: Change = { before: before.count, after: after.count, age: time - changedAt };
  const counted = recountDuration(change);
  const open = mix(
    Number(before.isOpen),
    Number(after.isOpen),
    eased(change.age, after.isOpen ? counted : 0, SHUTTER_S),
  );
  const isCounting = change.age < counted;
  const mayStart = currentCount(change).quorate.includes(2);
  const showsVerdict = !isCounting && !(after.isOpen && mayStart);
  const standby = showsVerdict
    ? ({
        open: 0,
        status: text(mayStart ? 'shop.mayStart' : 'shop.mayNotStart'),
        tone: mayStart ? 'healthy' : 'blocked',
      } as const)
    : { open: 0, status: common('shop.notStarted') };
  const home = { open, status: common(open > 0 ? 'shop.open' : 'shop.closed') };
  const end = changedAt + counted + SHUTTER_S;
  const handles = handlesFor(input, headroom, after.count.situation);
  return {
    picture: <PairDrawing input={input} headroom={headroom} change={change} shops={[home, standby]} />,
    ...(time < end ? { result: text('votes.counting'), detail: '' } : sentenceFor(lang, after.count)),
    handles: switches.map((name) => handles[name]),
    nextStop: nextOf(time, [end]),
  };
}

function votesFigure(variant: Variant): Figure {
  const { name, start, switches } = variant;
  // The handles' labels stand above the servers.
  const headroom = start.qdevice ? { wide: 108, narrow: 148 } : { wide: 28, narrow: 28 };
  const switched = switches.map((action) => momentAt(4, { [action]: 0 }));
  return {
    texts: textsOfFigure(quorumTexts, name),
    heights: {
      wide: pairLayout('wide', headroom.wide).height,
      narrow: pairLayout('narrow', headroom.narrow).height,
    },
    frame: (input) => votesFrame(variant, headroom[input.layout], input),
    // The dots follow the last still, which must be the action that the figure asks for.
    stills: [momentAt(0), ...switched.toReversed()],
    states: [momentAt(0), ...switched],
  };
}

const PAIR: Situation = { votes: [1, 1] };

export const TWO_NODES = votesFigure({ name: 'twoNodes', start: PAIR, switches: ['cable'] });
export const WITHOUT_QDEVICE = votesFigure({ name: 'withoutQdevice', start: PAIR, switches: ['node'] });
export const WITH_QDEVICE = votesFigure({
  name: 'qdevice',
  start: { ...PAIR, qdevice: 'on' },
  switches: ['node', 'cable', 'qdevice'],
});
