/** What the nodes share: a change in /etc/pve reaches the other node, but a disk or a bridge stays where it is. */
import { Plus, Power, UserPlus } from 'lucide-preact';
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
  NetworkSwitch,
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
/** In seconds after the user or the bridge is added. */
const ADDING = { sent: 0.8, travel: 2.2, done: 3 } as const;
/** In seconds after PMX1 is switched off. */
const FAILURE = { noticed: 0.6, done: 1.2 } as const;

/** The quorum explorer's model decides whether a change on one node reaches the other. */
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
  const { left, right } = servers;
  const networkIn = (server: Box): Box => ({ ...folderIn(server), y: diskOf(server, layout).y, height: 71 });
  const networks = [networkIn(left), networkIn(right)] as const;
  return { ...servers, folders: [folderIn(left), folderIn(right)] as const, networks };
}

interface Props {
  readonly input: FrameInput;
  /** What the reader adds: a user on PMX2, or a bridge for the shop on PMX1. */
  readonly added: 'user' | 'bridge';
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

function Networks({ input }: Props) {
  const { lang, layout, time } = input;
  const text = configurationTexts(lang);
  const [first, second] = layoutOf(layout).networks;
  const add = timeOf(input, 'add');
  return (
    <>
      <Folder {...first} name="/etc/network" />
      <Folder {...second} name="/etc/network" />
      <At {...sheetSlotOf(first, 0)} opacity={eased(time, add, 0.4)}>
        <NetworkSwitch x={0} y={-9} />
        <Label x={0} y={17}>
          {text('bridge.present')}
        </Label>
      </At>
      <At {...sheetSlotOf(second, 0)} opacity={eased(time, add + ADDING.done - 0.4, 0.4)}>
        <ToneSign x={0} y={-9} tone="failed" scale={1.8} />
        <Label x={0} y={17} colour="failed" isBold>
          {text('bridge.missing')}
        </Label>
      </At>
    </>
  );
}

function Folders({ input, added }: Props) {
  const { lang, layout, time } = input;
  const text = configurationTexts(lang);
  const { folders, cable } = layoutOf(layout);
  const [first, second] = folders;
  const [add, off] = [timeOf(input, 'add'), timeOf(input, 'off')];
  const sent = IS_SHARED ? eased(time, add + ADDING.sent, ADDING.travel) : 0;
  const [from, to] = added === 'user' ? [second, first] : [first, second];
  const entry = { layout, icon: added, tone: time < off ? 'healthy' : undefined } as const;
  const kept = time >= off + FAILURE.noticed ? 'healthy' : undefined;
  return (
    <>
      <Folder {...second} />
      <Sheet {...sheetSlotOf(second, 0)} layout={layout} icon="settings" tone={kept}>
        {text('sheet.settings')}
      </Sheet>
      <At x={0} y={0} opacity={1 - 0.35 * eased(time, off, 0.5)}>
        <Folder {...first} />
        <Sheet {...sheetSlotOf(first, 0)} layout={layout} icon="settings">
          {text('sheet.settings')}
        </Sheet>
        {sent > 0 && (
          <Sheet {...overCable(cable, sheetSlotOf(from, 1), sheetSlotOf(to, 1), sent)} {...entry}>
            {text(`sheet.${added}`)}
          </Sheet>
        )}
      </At>
      <Sheet {...sheetSlotOf(from, 1)} {...entry} opacity={eased(time, add, 0.4)}>
        {text(`sheet.${added}`)}
      </Sheet>
    </>
  );
}

function ConfigurationDrawing(props: Props) {
  const { input, added } = props;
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
      {added === 'user' ? <Disks {...props} /> : <Networks {...props} />}
      <Folders {...props} />
    </>
  );
}

function frame({ input, added }: Props): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [configurationTexts(lang), liveFigureTexts(lang)];
  const { left, folders, networks } = layoutOf(layout);
  const [add, off] = [timeOf(input, 'add'), timeOf(input, 'off')];
  const phases = [
    ['failed', off],
    ['added', add + ADDING.done],
    ['adding', add],
  ] as const;
  const phase = phases.find(([, from]) => time >= from)?.[0] ?? 'before';
  const isWide = layout === 'wide';
  const isUser = added === 'user';
  const slot = isUser ? sheetSlotOf(folders[1], 1) : sheetSlotOf(networks[0], 0);
  const handles: Handle[] = [];
  if (phase === 'before')
    handles.push({
      action: 'add',
      x: slot.x - (isWide ? 54 : 36),
      y: slot.y + 1,
      icon: isUser ? UserPlus : Plus,
      name: text(`add.${added}.name`),
      label: text(`add.${added}.label`),
      labelSide: 'right',
    });
  if (phase === 'added' && isUser)
    handles.push({
      action: 'off',
      ...powerSwitchOf(left),
      ...(!isWide && { x: left.x + left.width - 10 }),
      icon: Power,
      name: common('switchOff.name', { name: 'PMX1' }),
      label: common('switchOff'),
      labelSide: isWide ? 'right' : 'above',
    });
  const story =
    isUser || phase === 'failed' ? (`configuration.${phase}` as const) : (`bridge.${phase}` as const);
  return {
    picture: <ConfigurationDrawing input={input} added={added} />,
    result: text(`${story}.result`),
    detail: text(`${story}.detail`),
    handles,
    nextStop: nextOf(time, [add + ADDING.done, off + FAILURE.done]),
  };
}

const ADDED = momentAt(4, { add: 0 });
const FAILED = momentAt(6, { add: 0, off: 4 });

export const CONFIGURATION: Figure = {
  texts: textsOfFigure(configurationTexts, 'configuration'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame: (input) => frame({ input, added: 'user' }),
  stills: [ADDED, FAILED],
  states: [momentAt(0), ADDED, FAILED],
};

export const BRIDGE: Figure = {
  texts: textsOfFigure(configurationTexts, 'bridge'),
  heights: CONFIGURATION.heights,
  frame: (input) => frame({ input, added: 'bridge' }),
  stills: [momentAt(0), ADDED],
};
