/** After a failover, the reader switches PMX1 on again, and replication overwrites the order that only it has. */
import { Power } from 'lucide-preact';
import { REPLICATION_MINUTES } from '../../../course/models/architecture/mean-times.ts';
import { lossAt, replicationRuns } from '../../../course/models/cluster/replication-timeline.ts';
import { Cable, LanPath } from '../../ui/drawings/cast/Cable.tsx';
import { Disk, Order, orderSlotOf } from '../../ui/drawings/cast/Disk.tsx';
import { along } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { QDevice, Server } from '../../ui/drawings/cast/Server.tsx';
import type { Figure, Frame, FrameInput, Layout } from '../../ui/live-figure/figure.ts';
import { liveFigureTexts } from '../../ui/live-figure/texts.ts';
import { eased, momentAt, nextOf, timeOf } from '../../ui/live-figure/time.ts';
import { diskOf, heightWithDisk, LabelledShop, powerSwitchOf, twoServers } from '../two-servers.tsx';
import { failoverTexts, figureTexts } from './texts.ts';

/** When each order arrives and when PMX1 fails, in seconds since a replication run. */
const ORDER_SECONDS = [60, 240, 420, 900];
const FAILURE_S = 480;
const JOB = { intervalMin: REPLICATION_MINUTES, writeMbPerS: 1, failedRuns: 0, failingFromS: 0 };
const { lastSyncS } = lossAt(replicationRuns(JOB, FAILURE_S), FAILURE_S);

const ORDERS = ORDER_SECONDS.map((atS, slot) => ({
  slot,
  number: slot + 1,
  isOnFirst: atS <= FAILURE_S,
  isOnSecond: atS > FAILURE_S || atS <= lastSyncS,
}));
const STRANDED = ORDERS.filter(({ isOnSecond }) => !isOnSecond).map(({ number }) => number);

const TOP = 58;
/** Seconds of playback after PMX1 is switched on. */
const RUN = { start: 1, duration: 2.4, end: 3.4 } as const;

function layoutOf(layout: Layout) {
  const servers = twoServers(layout, TOP, heightWithDisk(layout));
  const bottom = TOP + servers.left.height;
  if (layout === 'wide') {
    const y = orderSlotOf(diskOf(servers.left, layout), 1, 0).y + 20;
    return { ...servers, cable: servers.cableAt(y), labelY: y - 24, height: bottom + 8 };
  }
  return { ...servers, cable: servers.cableBelow(28), labelY: bottom + 60, height: bottom + 68 };
}

function ReturnScene({ input: { lang, layout }, age }: { readonly input: FrameInput; readonly age: number }) {
  const [text, common] = [failoverTexts(lang), liveFigureTexts(lang)];
  const { left, right, middle, cable, labelY } = layoutOf(layout);
  const [first, second] = [diskOf(left, layout), diskOf(right, layout)];
  const isOn = age >= 0;
  const qdevice = { x: middle, y: TOP - 20 };
  const overwritten = eased(age, RUN.end - 0.4, 0.4);
  return (
    <>
      {[left, right].map((server) => {
        const x = server.x + server.width / 2;
        return <LanPath key={x} route={[{ x, y: TOP }, { x, y: qdevice.y }, qdevice]} />;
      })}
      <QDevice {...qdevice} scale={0.85} />
      <Label x={middle} y={14} colour="muted">
        QDevice
      </Label>
      <Cable route={cable} tone={isOn ? undefined : 'unknown'} />
      <Label x={middle} y={labelY} colour={isOn ? 'ink' : 'muted'}>
        {text('return.replication')}
      </Label>
      <Server {...left} name="PMX1" state={isOn ? 'on' : 'off'} />
      <Server {...right} name="PMX2" />
      <LabelledShop lang={lang} layout={layout} server={left} open={0} status={common('shop.closed')} />
      <LabelledShop lang={lang} layout={layout} server={right} open={1} status={common('shop.open')} />
      <Disk {...first} label={text(age < RUN.end ? 'return.oldDisk' : 'return.replica')} />
      <Disk {...second} label={text('return.orders')} />
      {ORDERS.map(({ slot, number, isOnFirst, isOnSecond }) => {
        const [from, to] = [
          orderSlotOf(second, ORDERS.length, slot),
          orderSlotOf(first, ORDERS.length, slot),
        ];
        if (!isOnSecond)
          return (
            <g key={number}>
              <Order {...to} number={number} state="single" opacity={1 - overwritten} />
              <Order {...to} number={number} state="lost" opacity={overwritten} />
            </g>
          );
        const share = isOnFirst ? 1 : eased(age, RUN.start, RUN.duration);
        return (
          <g key={number}>
            <Order {...from} number={number} />
            {share > 0 && (
              <Order
                {...along([from, { ...from, y: cable[1].y }, { ...to, y: cable[1].y }, to], share)}
                number={number}
              />
            )}
          </g>
        );
      })}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [failoverTexts(lang), liveFigureTexts(lang)];
  const switchedOn = timeOf(input, 'on');
  const age = time - switchedOn;
  const phases = [
    ['lost', RUN.end],
    ['back', 0],
  ] as const;
  const phase = phases.find(([, start]) => age >= start)?.[0] ?? 'off';
  const values = { number: STRANDED.join() };
  const power = {
    action: 'on',
    ...powerSwitchOf(layoutOf(layout).left),
    icon: Power,
    name: common('switchOn.name', { name: 'PMX1' }),
  };
  return {
    picture: <ReturnScene input={input} age={age} />,
    result: text(`return.${phase}.result`, values),
    detail: text(`return.${phase}.detail`, values),
    handles: phase === 'off' ? [power] : [],
    nextStop: nextOf(time, [switchedOn + RUN.end + 0.1]),
  };
}

export const RETURN: Figure = {
  texts: (lang) => figureTexts(lang, 'return'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [momentAt(0), momentAt(4, { on: 0 })],
};
