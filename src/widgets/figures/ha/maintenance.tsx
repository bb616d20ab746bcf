/** The reader starts and ends maintenance mode on PMX1. The shop is an HA resource, and the test VM is not. */
import { Check, Wrench } from 'lucide-preact';
import {
  type Figure,
  type Frame,
  type FrameInput,
  GUEST_SIZE,
  Guest,
  type Handle,
  Label,
  LINE_HEIGHT,
  momentAt,
  nextOf,
  shopFrontOf,
} from '../authoring.ts';
import { MIGRATION, migration, RUNNING } from './cluster.ts';
import { HaDrawing, haFigure, haLayout } from './HaDrawing.tsx';
import { haTexts } from './texts.ts';

const LAYOUTS = { wide: haLayout('wide', GUEST_SIZE.height), narrow: haLayout('narrow', 88) };

function TestVm({ lang, layout, isLeftBehind }: FrameInput & { readonly isLeftBehind: boolean }) {
  const text = haTexts(lang);
  const { left, shelfY } = LAYOUTS[layout];
  const { x } = shopFrontOf(left, layout);
  const isWide = layout === 'wide';
  const status = isWide ? ({ x: x + 50, y: shelfY + 51, anchor: 'start' } as const) : { x, y: shelfY + 87 };
  return (
    <>
      <Guest x={x} y={shelfY} open={1}>
        <path d="M-5-9h10M-3-9v6l-6 11h18l-6-11v-6" fill="none" stroke="var(--ink)" stroke-width={1.4} />
      </Guest>
      {isWide && (
        <Label {...status} y={shelfY + 32} size={16} isBold>
          {text('test')}
        </Label>
      )}
      {(isWide || !isLeftBehind) && (
        <Label {...status} colour="muted">
          {text('test.plain')}
        </Label>
      )}
      {isLeftBehind && (
        <Label {...status} y={status.y + (isWide ? LINE_HEIGHT : 0)} colour="degraded" isBold>
          {text('test.left')}
        </Label>
      )}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = haTexts(lang);
  const places = LAYOUTS[layout];
  const last = actions.at(-1);
  const isOn = last?.name === 'enable';
  const end = last ? last.at + MIGRATION.end : 0;
  const shop = last ? migration(isOn ? 'PMX2' : 'PMX1', time - last.at) : RUNNING;
  const moved = isOn ? 'enabled' : 'disabled';
  const changed = time < end ? 'moving' : moved;
  const phase = last ? changed : 'before';
  const action = isOn ? 'disable' : 'enable';
  const handle: Handle = {
    id: 'maintenance',
    action,
    ...places.power,
    icon: isOn ? Check : Wrench,
    name: text(`${action}.name`),
    label: text(action),
  };
  return {
    picture: (
      <HaDrawing
        input={input}
        places={places}
        cluster={{ ...shop, first: isOn ? 'maintenance' : 'on' }}
        handleAt={time < end ? undefined : 'server'}
      >
        <TestVm {...input} isLeftBehind={phase === 'enabled'} />
      </HaDrawing>
    ),
    result: text(`maintenance.${phase}.result`, { node: isOn ? 'PMX2' : 'PMX1' }),
    detail: text(`maintenance.${phase}.detail`),
    handles: time < end ? [] : [handle],
    nextStop: nextOf(time, [end]),
  };
}

const BEFORE = momentAt(0);
const ENABLED = momentAt(MIGRATION.end, { enable: 0 });

export const MAINTENANCE: Figure = {
  ...haFigure('maintenance', LAYOUTS),
  frame,
  stills: [BEFORE, ENABLED],
  states: [BEFORE, ENABLED, momentAt(2 * MIGRATION.end, { enable: 0, disable: MIGRATION.end })],
};
