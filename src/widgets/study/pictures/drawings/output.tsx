/** Draws the quiz question on command output. After the answer, its lines collapse and a diagram of them appears. */
import type { ComponentChildren } from 'preact';
import {
  decidingLine,
  type Line,
  type OutputFacts,
  output,
  outputTexts,
  tappableLines,
  votesOf,
} from '#course/quiz/pictures/families/output.ts';
import { noBreakSpace } from '#i18n/language.ts';
import { At } from '../../../ui/drawings/cast/At.tsx';
import { type Box, mix } from '../../../ui/drawings/cast/geometry.ts';
import { Label, ToneSign } from '../../../ui/drawings/cast/Label.tsx';
import { Server } from '../../../ui/drawings/cast/Server.tsx';
import { Guest } from '../../../ui/drawings/cast/Shop.tsx';
import { Vote } from '../../../ui/drawings/cast/Vote.tsx';
import { eased } from '../../../ui/live-figure/time.ts';
import { DRAWING_WIDTH, type Drawing, type DrawingInput, type FamilyDrawing } from '../drawing.ts';
import { Vdevs } from '../parts/Vdevs.tsx';

const HEIGHT = 320;
/** The heights of rows. A marked line keeps room for its badge and its tag. */
const ROWS = { top: 26, title: 22, marked: 46, collapsed: 16 };
const VIEW_Y = 166;

/** Draws the cluster or pool that the lines describe, in a box that is 150 units high. */
type View = (lines: readonly Line[], text: ReturnType<typeof outputTexts>) => ComponentChildren;

function tile(at: number, columns: number, height: number): Box {
  const width = 312 / columns;
  return {
    x: 8 + (at % columns) * width,
    y: Math.floor(at / columns) * (height + 8),
    width: width - 8,
    height,
  };
}

const VIEWS: Readonly<Record<OutputFacts['command'], View>> = {
  pvecm(lines, text) {
    const { expected, total, needed } = votesOf(lines);
    const names = lines.some((line) => line.text.endsWith('Qdevice')) ? ['PMX1', 'QDevice', 'PMX2'] : [];
    const state = total < needed ? 'blocked' : 'on';
    return (
      <At x={0} y={expected > 3 ? 2 : 30}>
        {Array.from({ length: expected }, (_, at) => (
          <Server
            key={at}
            {...tile(at, 3, 60)}
            name={names[at] ?? `PMX${at + 1}`}
            state={at < total ? state : 'off'}
          >
            {at < total ? (
              <Vote x={48} y={46} scale={0.9} from={names[at] === 'QDevice' ? 'qdevice' : 'node'} />
            ) : (
              <Label x={48} y={52}>
                {text('label.off')}
              </Label>
            )}
          </Server>
        ))}
        <Label x={160} y={expected > 3 ? 145 : 88} colour={total < needed ? 'blocked' : 'healthy'} isBold>
          {text('label.votes', { total, expected, needed })}
        </Label>
      </At>
    );
  },
  'ha-manager': (lines, text) =>
    lines.map(({ id, kind, values }, at) => (
      <Server
        key={id}
        {...tile(at, 2, 70)}
        name={values.node ?? ''}
        state={kind === 'fence' ? 'off' : kind === 'recovery' ? 'fenced' : 'on'}
      >
        <Guest x={22} y={37} scale={0.4} open={Number(kind === 'started')} />
        <Label x={44} y={47} anchor="start" size={13}>
          {text(
            `label.${kind === 'stopped' || kind === 'fence' || kind === 'recovery' ? kind : 'started'}`,
            values,
          )}
        </Label>
      </Server>
    )),
  pvesr: (lines, text) => (
    <>
      <Server x={8} y={0} width={112} height={147} name="PMX1" />
      <Server x={192} y={0} width={120} height={147} name="PMX2" />
      {lines.map(({ id, kind, values }, at) => (
        <At key={id} x={0} y={48 + at * 27} tone={kind === 'failing' ? 'failed' : 'healthy'}>
          <Label x={64} y={5}>{`VM ${values.id}`}</Label>
          <path
            d={kind === 'failing' ? 'M124 0h24' : 'M124 0h62l-6-5m6 5l-6 5'}
            fill="none"
            stroke="var(--tone)"
            stroke-width={2.5}
          />
          {kind === 'failing' && <ToneSign x={160} y={0} scale={1.3} tone="failed" />}
          <Label x={252} y={5}>
            {text('label.replica', values)}
          </Label>
        </At>
      ))}
    </>
  ),
  zpool: (lines) => (
    <Vdevs
      top={36}
      vdevs={[lines.slice(0, 2), lines.slice(2)].map((disks, at) => ({
        title: `mirror-${at}`,
        disks: disks.map(({ kind, values }) => ({
          label: values.disk ?? '',
          // A disk with errors still works, so it gets the warning sign and no crack.
          state: kind === 'online' ? 'present' : kind === 'absent' ? 'missing' : 'resilvering',
        })),
        ...(disks.some(({ kind }) => kind === 'absent') && { note: 'DEGRADED', tone: 'degraded' }),
      }))}
    />
  ),
};

function draw({ facts, lang, time, chosen }: DrawingInput<OutputFacts>): Drawing {
  const text = outputTexts(lang);
  const lines = tappableLines(facts.lines);
  const marked = [decidingLine(facts)?.id, ...chosen];
  const [collapsed, shown] = [eased(time, 0.2, 1), eased(time, 1.3, 0.8)];
  const pitch = (HEIGHT - ROWS.top - 4 - (facts.lines.length - lines.length) * ROWS.title) / lines.length;
  let [before, after] = [ROWS.top, ROWS.top];
  const rows = facts.lines.map((content, at) => {
    const line = lines.find((one) => one.at === at);
    const isMarked = line !== undefined && marked.includes(line.id);
    const tall = line ? pitch : ROWS.title;
    const [y, height] = isMarked ? [after + 5, ROWS.marked - 13] : [after, ROWS.collapsed];
    const box = {
      x: 4,
      y: mix(before, y, collapsed),
      width: DRAWING_WIDTH - 8,
      height: mix(tall - 2, height, collapsed),
    };
    before += tall;
    after += isMarked ? ROWS.marked : ROWS.collapsed;
    return { content, line, box };
  });
  const picture = (
    <g class="picture-terminal">
      <rect width={DRAWING_WIDTH} height={HEIGHT} rx={12} fill="var(--paper)" />
      <Label x={311} y={19} anchor="end" size={13} colour="muted">
        {text('excerpt')}
      </Label>
      <g style={{ fontFamily: 'var(--mono)' }} font-size={13}>
        <Label x={10} y={19} anchor="start" colour="muted">{`root@PMX1:~# ${facts.command} status`}</Label>
        {rows.map(({ content, line, box }, at) => (
          <Label
            key={at}
            x={10}
            y={box.y + box.height / 2 + 4}
            anchor="start"
            colour={line ? 'ink' : 'muted'}
          >
            {content.replaceAll(' ', noBreakSpace)}
          </Label>
        ))}
      </g>
      <At x={0} y={VIEW_Y} opacity={shown}>
        {VIEWS[facts.command](lines, text)}
      </At>
    </g>
  );
  const targets = rows.flatMap(({ line, box }) => (line ? [[line.id, box]] : []));
  return { picture, height: HEIGHT, targets: Object.fromEntries(targets) };
}

export default { family: output, draw } satisfies FamilyDrawing<OutputFacts>;
