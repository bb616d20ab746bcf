/** A user who is added on PMX2 appears on PMX1. With PMX1 off, PMX2 has the shop's settings, but not its disk. */
import { Power, UserPlus } from 'lucide-preact';
import { withFileWritten } from '../../explorables/cluster/quorum/model.ts';
import { clusterSettings } from '../../explorables/cluster/quorum/settings.ts';
import {
  At,
  Badge,
  type Box,
  Cable,
  Disk,
  diskOf,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  heightWithDisk,
  Label,
  type Layout,
  liveFigureTexts,
  momentAt,
  nextOf,
  Order,
  orderSlotOf,
  powerSwitchOf,
  ToneSign,
  textsOfFigure,
  timeOf,
} from '../authoring.ts';
import { FOLDER_HEIGHT, Folder, Sheet, sheetSlotOf } from './Folder.tsx';
import { overCable, Pair, pairLayout } from './Pair.tsx';
import { configurationTexts } from './texts.ts';

const ORDERS = [1, 2, 3] as const;
/** In seconds after the user is added. */
const ADDING = { sent: 0.8, travel: 2.2, done: 3 } as const;
/** In seconds after PMX1 is switched off. */
const FAILURE = { noticed: 0.6, done: 1.2 } as const;

/** The quorum explorer's model decides whether a change on PMX2 reaches PMX1. */
const VERSIONS = withFileWritten(clusterSettings(2), 2)?.versions;
const IS_SHARED = new Set(VERSIONS).size === 1;

function layoutOf(layout: Layout) {
  const folderY = heightWithDisk(layout) - 6;
  const folderIn = ({ x, y, width }: Box): Box => {
    const inset = layout === 'wide' ? 11 : 5;
    return { x: x + inset, y: y + folderY, width: width - 2 * inset, height: FOLDER_HEIGHT };
  };
  const userY = sheetSlotOf(folderIn({ x: 0, y: 0, width: 0, height: 0 }), 1).y;
  const servers = pairLayout(layout, folderY + FOLDER_HEIGHT + 8, userY);
  return { ...servers, folders: [folderIn(servers.left), folderIn(servers.right)] as const };
}

interface Props {
  readonly input: FrameInput;
}

function Disks({ input }: Props) {
  const { lang, layout, time } = input;
  const text = configurationTexts(lang);
  const { left, right } = layoutOf(layout);
  const [disk, gap] = [diskOf(left, layout), diskOf(right, layout)];
  const off = timeOf(input, 'off');
  const isMissed = time >= off + FAILURE.noticed;
  const gapX = gap.x + gap.width / 2;
  return (
    <>
      <At x={0} y={0} opacity={1 - 0.35 * eased(time, off, 0.5)}>
        <Disk {...disk} label={text(`disk.${layout}`)} />
        {ORDERS.map((number, at) => (
          <Order key={number} number={number} {...orderSlotOf(disk, ORDERS.length, at)} />
        ))}
      </At>
      <Disk {...gap} state="missing" />
      <Label x={gapX} y={gap.y + 33} colour={isMissed ? 'failed' : 'muted'} isBold={isMissed}>
        {text('noDisk')}
      </Label>
      <ToneSign x={gapX} y={gap.y + 51} tone="failed" scale={1.8 * eased(time, off + FAILURE.noticed, 0.4)} />
    </>
  );
}

function Folders({ input }: Props) {
  const { lang, layout, time } = input;
  const text = configurationTexts(lang);
  const { folders, cable } = layoutOf(layout);
  const [first, second] = folders;
  const [add, off] = [timeOf(input, 'add'), timeOf(input, 'off')];
  const sent = IS_SHARED ? eased(time, add + ADDING.sent, ADDING.travel) : 0;
  const user = { layout, icon: 'user', tone: time < off ? 'healthy' : undefined } as const;
  const kept = time >= off + FAILURE.noticed ? 'healthy' : undefined;
  return (
    <>
      <Folder {...second} />
      <Sheet {...sheetSlotOf(second, 0)} layout={layout} icon="settings" tone={kept}>
        {text('sheet.settings')}
      </Sheet>
      <Sheet {...sheetSlotOf(second, 1)} {...user} opacity={eased(time, add, 0.4)}>
        {text('sheet.user')}
      </Sheet>
      <At x={0} y={0} opacity={1 - 0.35 * eased(time, off, 0.5)}>
        <Folder {...first} />
        <Sheet {...sheetSlotOf(first, 0)} layout={layout} icon="settings">
          {text('sheet.settings')}
        </Sheet>
        {sent > 0 && (
          <Sheet {...overCable(cable, sheetSlotOf(second, 1), sheetSlotOf(first, 1), sent)} {...user}>
            {text('sheet.user')}
          </Sheet>
        )}
      </At>
    </>
  );
}

function ConfigurationScene({ input }: Props) {
  const { lang, layout, time } = input;
  const servers = layoutOf(layout);
  const { left, cable, cableLabel } = servers;
  const off = timeOf(input, 'off');
  const powerSwitch = powerSwitchOf(left);
  return (
    <>
      <Cable route={cable} tone={time >= off ? 'unknown' : undefined} />
      <Label {...cableLabel}>Corosync</Label>
      <Pair input={input} servers={servers} off={off} />
      <Badge
        {...powerSwitch}
        x={powerSwitch.x + (layout === 'wide' ? -10 : 12)}
        tone="unknown"
        opacity={eased(time, off, 0.3)}
      >
        {liveFigureTexts(lang)('server.off')}
      </Badge>
      <Disks input={input} />
      <Folders input={input} />
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [configurationTexts(lang), liveFigureTexts(lang)];
  const { left, folders } = layoutOf(layout);
  const [add, off] = [timeOf(input, 'add'), timeOf(input, 'off')];
  const phases = [
    ['failed', off],
    ['added', add + ADDING.done],
    ['adding', add],
  ] as const;
  const phase = phases.find(([, from]) => time >= from)?.[0] ?? 'before';
  const isWide = layout === 'wide';
  const slot = sheetSlotOf(folders[1], 1);
  const handles: Handle[] = [];
  if (phase === 'before')
    handles.push({
      action: 'add',
      x: slot.x - (isWide ? 54 : 36),
      y: slot.y + 1,
      icon: UserPlus,
      name: text('add.name'),
      label: text('add.label'),
      labelSide: 'right',
    });
  if (phase === 'added')
    handles.push({
      action: 'off',
      ...powerSwitchOf(left),
      ...(!isWide && { x: left.x + left.width - 10 }),
      icon: Power,
      name: common('switchOff.name', { name: 'PMX1' }),
      label: common('switchOff'),
      labelSide: isWide ? 'right' : 'above',
    });
  return {
    picture: <ConfigurationScene input={input} />,
    result: text(`configuration.${phase}.result`),
    detail: text(`configuration.${phase}.detail`),
    handles,
    nextStop: nextOf(time, [add + ADDING.done, off + FAILURE.done]),
  };
}

const ADDED = momentAt(4, { add: 0 });
const FAILED = momentAt(6, { add: 0, off: 4 });

export const CONFIGURATION: Figure = {
  texts: textsOfFigure(configurationTexts, 'configuration'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [ADDED, FAILED],
  states: [momentAt(0), ADDED, FAILED],
};
