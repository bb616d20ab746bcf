/** One stripe of a RAID-5, drawn as a sum. A power cut between its two writes leaves a parity that no longer matches. */
import { ZapOff } from 'lucide-preact';
import { rebuildBlock, withParity } from '#course/models/storage/interrupted-write.ts';
import {
  Badge,
  Block,
  type BlockState,
  Disk,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  mix,
  momentAt,
  nextOf,
  phaseAt,
  textsOfFigure,
  timeOf,
  WIDTHS,
} from '../authoring.ts';
import { EqualSign } from './EqualSign.tsx';
import { failHandle } from './fail-handle.ts';
import { mirrorTexts } from './texts.ts';

/** The numbers are the shop's stock of two items. */
const CONTENTS = ['bicycles', 'helmets', 'parity'] as const;
const [FIRST, SECOND, CHANGED] = [3, 5, 7];
const BEFORE = withParity([FIRST, SECOND]);
const AFTER = withParity([CHANGED, SECOND]);
const [FAILING_DISK, PARITY_DISK] = [1, 2];
const DISK = { y: 74, width: 84, height: 112 } as const;
const BLOCK = { width: 48, height: 40, size: 24 } as const;
const [START_Y, BLOCK_Y] = [24, 132];
const WRITING_S = 3;
const REBUILDING_S = 1.5;

function frame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = mirrorTexts(lang);
  const writeAt = timeOf(input, 'cut');
  // A disk that failed before the power cut has been rebuilt since.
  const failedAt = actions.at(-1)?.name === 'fail' ? timeOf(input, 'fail') : Number.POSITIVE_INFINITY;
  const cutAt = writeAt + WRITING_S;
  const stripe = time >= cutAt ? BEFORE.with(0, CHANGED) : BEFORE;
  const rebuilt = rebuildBlock(stripe, FAILING_DISK);
  const hasFailed = time >= failedAt;
  const rebuiltAt = failedAt + REBUILDING_S;
  const isRebuilt = time >= rebuiltAt;
  const isRebuilding = hasFailed && !isRebuilt;
  const isBalanced = rebuilt === SECOND || isRebuilt;
  const afterFailure = rebuilt === SECOND ? 'rebuilt' : 'misbuilt';
  const phase = hasFailed ? afterFailure : phaseAt(time, 'inStep', { writing: writeAt, torn: cutAt });
  const values = {
    first: stripe[0] ?? 0,
    second: SECOND,
    changed: CHANGED,
    parity: stripe[PARITY_DISK] ?? 0,
    due: AFTER[PARITY_DISK] ?? 0,
    rebuilt,
  };

  const pitch = layout === 'wide' ? 140 : 114;
  const xOf = (disk: number): number => WIDTHS[layout] / 2 + (disk - 1) * pitch;
  const stateOf = (disk: number): BlockState => {
    if (disk === PARITY_DISK) return 'parity';
    if (disk === FAILING_DISK && isRebuilt) return rebuilt === SECOND ? 'new' : 'damaged';
    if (disk === FAILING_DISK && hasFailed) return 'lost';
    return stripe[disk] === BEFORE[disk] ? 'stored' : 'new';
  };
  const written = eased(time, writeAt, WRITING_S);
  const fail = failHandle(FAILING_DISK + 1, { x: xOf(FAILING_DISK), y: 214 }, lang);
  const cut: Handle = {
    action: 'cut',
    x: xOf(1),
    y: START_Y,
    icon: ZapOff,
    label: text('cut.label'),
    name: text('cut', values),
  };
  return {
    picture: (
      <>
        {(isRebuilt ? stripe.with(FAILING_DISK, rebuilt) : stripe).map((value, disk) => (
          <g key={disk}>
            <Disk
              {...DISK}
              x={xOf(disk) - DISK.width / 2}
              label={text('disk', { number: disk + 1 })}
              state={stateOf(disk) === 'lost' ? 'broken' : 'present'}
            />
            <Block x={xOf(disk)} y={BLOCK_Y} {...BLOCK} state={stateOf(disk)}>
              {String(value)}
            </Block>
            <Label x={xOf(disk)} y={171} colour="muted">
              {text(CONTENTS[disk] ?? 'parity')}
            </Label>
          </g>
        ))}
        <Label x={xOf(0.5)} y={BLOCK_Y + 8} size={24} isBold>
          +
        </Label>
        <EqualSign x={xOf(1.5)} y={BLOCK_Y} scale={1.2} opacity={isRebuilding ? 0 : 1} isEqual={isBalanced} />
        {phase === 'writing' && (
          <Block x={xOf(0)} y={mix(START_Y, BLOCK_Y, written)} {...BLOCK} state="new">
            {String(CHANGED)}
          </Block>
        )}
        {time >= writeAt && (
          <Block
            x={xOf(PARITY_DISK)}
            y={START_Y + 20 * written}
            {...BLOCK}
            state={time < cutAt ? 'parity' : 'free'}
          >
            {String(values.due)}
          </Block>
        )}
        {time >= cutAt && (
          <Badge x={xOf(0.8)} y={44} tone="degraded">
            {text('powerCut')}
          </Badge>
        )}
        {isRebuilding && (
          <Block
            x={mix(xOf(PARITY_DISK), xOf(FAILING_DISK), eased(time, failedAt, REBUILDING_S))}
            y={BLOCK_Y}
            {...BLOCK}
            state="new"
          >
            {String(rebuilt)}
          </Block>
        )}
        {isRebuilt && (
          <Badge x={xOf(FAILING_DISK)} y={216} tone={phase === 'rebuilt' ? 'healthy' : 'failed'}>
            {text(phase === 'rebuilt' ? 'sum.right' : 'sum.wrong', values)}
          </Badge>
        )}
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles: phase === 'inStep' || phase === 'torn' ? [fail] : phase === 'rebuilt' && isRebuilt ? [cut] : [],
    nextStop: nextOf(time, [cutAt, rebuiltAt]),
  };
}

const TORN = momentAt(6, { fail: 0, cut: 2 });
const MISBUILT = { time: 8, actions: [...TORN.actions, { name: 'fail', at: 6 }] };

export const WRITE_HOLE: Figure = {
  texts: textsOfFigure(mirrorTexts, 'writeHole'),
  heights: { wide: 262, narrow: 262 },
  frame,
  stills: [TORN, MISBUILT],
  states: [momentAt(0), momentAt(4, { cut: 0 }), momentAt(6, { cut: 0, fail: 4 })],
};
