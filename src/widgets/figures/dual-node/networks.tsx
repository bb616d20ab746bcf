/**
 * The reader starts a backup on a network that Corosync shares, and then gives Corosync its own cables. The shop runs
 * on PMX2 here, because the QDevice breaks a tie in favour of PMX1.
 */
import { Play, Plug } from 'lucide-preact';
import { outcomeOf } from '#course/models/architecture/failure-points.ts';
import {
  At,
  between,
  Cable,
  Customers,
  Disk,
  eased,
  FACEPLATE_HEIGHT,
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  HaMark,
  type Handle,
  Heartbeats,
  haMarkOf,
  Label,
  LabelledShop,
  liveFigureTexts,
  momentAt,
  NetworkSwitch,
  nextOf,
  phaseAt,
  QDevice,
  Server,
  Stopwatch,
  textsOfFigure,
  timeLapse,
  timeOf,
} from '../authoring.ts';
import { DUAL_NODE } from './dual-node.ts';
import { BACKUP_SERVER, LAYOUTS, QDEVICE, STOPWATCH, SWITCH } from './network-layout.ts';
import { BackupBlocks, JAMMED_AFTER, SharedHeartbeats } from './Traffic.tsx';
import { dualNodeTexts } from './texts.ts';

/** Seconds of playback after a backup starts. */
const STORY = { queued: 4.8, lost: 6, reset: 11, unharmed: 6 } as const;
/** Seconds from the new cables until the backup runs again. */
const SECOND_BACKUP = 3;
const FADE_S = 0.5;

const nodesDuringBackup = (hasLinks: boolean) =>
  outcomeOf({ ...DUAL_NODE, hasLinks, isLanBusy: true }, []).nodes;
const OUTCOMES = { shared: nodesDuringBackup(false), separate: nodesDuringBackup(true) };

const LOOKS = {
  quorate: { state: 'on', tone: 'healthy' },
  blocked: { state: 'blocked', tone: 'blocked' },
  fenced: { state: 'fenced', tone: 'fenced' },
} as const;

function storyOf(input: FrameInput) {
  const [backup, rewired] = [timeOf(input, 'backup'), timeOf(input, 'rewire')];
  const isShared = input.time < rewired;
  const age = input.time - (isShared ? backup : rewired + SECOND_BACKUP);
  const nodes = OUTCOMES[isShared ? 'shared' : 'separate'];
  const stateOf = (id: number): keyof typeof LOOKS => {
    if (age < STORY.lost || nodes[id - 1]?.state === 'up') return 'quorate';
    return age < STORY.reset ? 'blocked' : 'fenced';
  };
  return { backup, rewired, isShared, age, stateOf, isJammed: isShared && age >= JAMMED_AFTER };
}

interface Props {
  readonly input: FrameInput;
}

/** The cables to the switch, and what travels on them. */
function Lan({ input }: Props) {
  const { lang, layout, time } = input;
  const text = dualNodeTexts(lang);
  const { cables, routes, blocksLabel, heartsLabel } = LAYOUTS[layout];
  const { backup, rewired, isShared, age, isJammed, stateOf } = storyOf(input);
  // The jam stands still from the reset on, and fades when the reader rewires.
  const jamTime = Math.min(time, backup + STORY.reset);
  return (
    <>
      {cables.map((route, at) => (
        <Cable key={at} route={route} plugs="start" />
      ))}
      <At x={0} y={0} opacity={1 - eased(time, rewired, FADE_S)}>
        <SharedHeartbeats route={routes.heartbeats} time={jamTime} backup={backup} />
        <BackupBlocks route={routes.backup} age={jamTime - backup} isShared />
        <Label {...heartsLabel} colour={isJammed ? 'degraded' : 'healthy'} opacity={isShared ? 1 : 0}>
          {text(isJammed ? 'networks.stuck' : 'networks.onTime')}
        </Label>
      </At>
      {!isShared && <BackupBlocks route={routes.backup} age={age} isShared={false} />}
      <Label {...blocksLabel} colour="data-sector" isBold opacity={eased(age, 2, FADE_S)}>
        Backup
      </Label>
      <NetworkSwitch {...SWITCH} />
      <Label x={SWITCH.x} y={SWITCH.y + 28} colour="muted">
        {text('networks.switch')}
      </Label>
      <Disk {...BACKUP_SERVER} />
      <Label x={BACKUP_SERVER.x + 44} y={16} colour="muted">
        {text('networks.backupServer')}
      </Label>
      <QDevice {...QDEVICE} />
      <Label {...QDEVICE} y={16} colour={stateOf(2) === 'quorate' ? 'muted' : 'ink'}>
        {stateOf(2) === 'quorate' ? 'QDevice' : text('qdevice.for', { node: 'PMX1' })}
      </Label>
    </>
  );
}

function CorosyncLinks({ input }: Props) {
  const { lang, layout, time } = input;
  const { links, gap } = LAYOUTS[layout];
  const age = time - timeOf(input, 'rewire');
  if (age <= 0) return null;
  const plugged = eased(age, 0.8, 0.3);
  return (
    <>
      {links.map(([from, to], at) => (
        <g key={at}>
          <Cable route={[from, between(from, to, 0.1 + 0.9 * eased(age, 0, 0.8))]} />
          <Heartbeats route={[from, to]} time={time} opacity={plugged} />
        </g>
      ))}
      <Label x={gap.x} y={gap.y - 1} colour="healthy" opacity={plugged}>
        {dualNodeTexts(lang)('networks.links')}
      </Label>
    </>
  );
}

function Nodes({ input }: Props) {
  const { lang, layout, time, timeouts } = input;
  const [text, common] = [dualNodeTexts(lang), liveFigureTexts(lang)];
  const { first, second, customers, customersLabel } = LAYOUTS[layout];
  const { rewired, isShared, age, stateOf, isJammed } = storyOf(input);
  const lookOf = (id: number) => {
    const { state, tone } = LOOKS[stateOf(id)];
    return { state, badge: { tone, text: common(`server.${stateOf(id)}`) } };
  };
  const isClosed = stateOf(2) === 'fenced';
  const isSilent = isJammed && age >= JAMMED_AFTER + 1.5;
  const { noticedS, resetS } = failoverCase(timeouts);
  const seconds = timeLapse(age, [
    [JAMMED_AFTER, 0],
    [STORY.lost, noticedS],
    [STORY.reset, resetS],
  ]);
  return (
    <>
      <Server {...first} name="PMX1" {...lookOf(1)}>
        <Label
          x={first.width / 2}
          y={(first.height + FACEPLATE_HEIGHT) / 2}
          colour={isSilent ? 'degraded' : 'ink'}
        >
          {text(isSilent ? 'networks.silent' : 'networks.heard')}
        </Label>
      </Server>
      <Server {...second} name="PMX2" {...lookOf(2)} />
      <LabelledShop
        layout="wide"
        server={second}
        open={isShared ? 1 - eased(age, STORY.reset, FADE_S) : eased(time, rewired, FADE_S)}
        status={common(isClosed ? 'shop.closed' : 'shop.open')}
        tone={isClosed ? 'unknown' : undefined}
      />
      <HaMark {...haMarkOf(second, 'wide')} />
      <Customers {...customers} areTurnedAway={isClosed} />
      <Label
        x={customersLabel.x}
        y={customersLabel.y + (isClosed ? 0 : 6)}
        colour={isClosed ? 'failed' : 'muted'}
      >
        {common(isClosed ? 'customers.turnedAway' : 'customers')}
      </Label>
      {isShared && <Stopwatch {...STOPWATCH} seconds={seconds} opacity={eased(age, JAMMED_AFTER, 0.3)} />}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = dualNodeTexts(lang);
  const { backup, rewired } = storyOf(input);
  const [lost, reset] = [backup + STORY.lost + 1, backup + STORY.reset + FADE_S];
  const unharmed = rewired + SECOND_BACKUP + STORY.unharmed;
  const phase = phaseAt(time, 'quiet', { jam: backup, lost, reset, rewired, unharmed });
  const isWide = layout === 'wide';
  const handles: Handle[] = [];
  if (phase === 'quiet')
    handles.push({
      action: 'backup',
      x: BACKUP_SERVER.x + BACKUP_SERVER.width + 28,
      y: BACKUP_SERVER.y + 20,
      icon: Play,
      name: text('networks.start'),
      label: text('networks.start.label'),
      labelSide: isWide ? 'right' : 'below',
    });
  if (phase === 'reset') {
    const { gap } = LAYOUTS[layout];
    handles.push({
      action: 'rewire',
      ...(isWide ? { x: gap.x, y: gap.y - 16 } : { x: 34, y: gap.y, labelSide: 'right' }),
      icon: Plug,
      name: text('networks.rewire'),
      label: text('networks.rewire.label'),
    });
  }
  return {
    picture: (
      <>
        <Lan input={input} />
        <CorosyncLinks input={input} />
        <Nodes input={input} />
      </>
    ),
    result: text(`networks.${phase}.result`),
    detail: text(`networks.${phase}.detail`),
    handles,
    nextStop: nextOf(time, [backup + STORY.queued, lost, reset, unharmed]),
    isIdling: phase === 'quiet',
  };
}

const QUEUED = momentAt(STORY.queued, { backup: 0 });
const RESET = momentAt(12, { backup: 0 });
const UNHARMED = momentAt(12 + SECOND_BACKUP + STORY.unharmed, { backup: 0, rewire: 12 });

export const NETWORKS: Figure = {
  texts: textsOfFigure(dualNodeTexts, 'networks'),
  heights: { wide: LAYOUTS.wide.height, narrow: LAYOUTS.narrow.height },
  frame,
  stills: [RESET, UNHARMED],
  states: [QUEUED, UNHARMED, RESET],
};
