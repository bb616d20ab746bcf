/** Damage in a block that nobody reads stays hidden until a scrub checks every copy, or until the good copy fails. */
import { SearchCheck } from 'lucide-preact';
import { flipBit } from '#course/models/storage/block-checksum.ts';
import { verifiedRead } from '#course/models/storage/self-healing.ts';
import {
  Badge,
  Block,
  type BlockState,
  between,
  Disk,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Label,
  linear,
  mix,
  momentAt,
  nextOf,
  type Point,
  phaseAt,
  textsOfFigure,
  timeOf,
  WIDTHS,
} from '../authoring.ts';
import { hasChecksumOf } from './checksum.tsx';
import { failHandle } from './fail-handle.ts';
import { mirrorTexts } from './texts.ts';

/** The content of each block is its name. */
const BLOCKS = ['prices', 'orders', 'invoices'] as const;
const INVOICES = 'invoices';
const DAMAGED_COPIES = [flipBit(INVOICES, 2), INVOICES] as const;
const DISK = { y: 6, width: 144, height: 162 } as const;
const BLOCK = { width: 118, height: 28 } as const;
const CHECKING_S = 2.4;
const COPYING_S = 1.5;

function frame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = mirrorTexts(lang);
  const scrubAt = timeOf(input, 'scrub');
  const foundAt = scrubAt + CHECKING_S;
  const repairedAt = foundAt + COPYING_S;
  const isValid = hasChecksumOf(INVOICES);
  const scrubbed = verifiedRead(DAMAGED_COPIES, isValid, { isScrub: true });
  const onFirst = (time >= repairedAt && scrubbed.copies[0]?.content) || DAMAGED_COPIES[0];
  // The scrub takes the story back to before the failure.
  const hasFailed = actions.at(-1)?.name === 'fail';
  const afterFailure = verifiedRead([onFirst], isValid).content ? 'survived' : 'lost';
  const phase = hasFailed
    ? afterFailure
    : phaseAt(time, 'unnoticed', { checking: scrubAt, scrubbed: repairedAt });

  const spread = layout === 'wide' ? 104 : 80;
  const centreOf = (disk: number): number => WIDTHS[layout] / 2 + (disk === 0 ? -spread : spread);
  const placeOf = (disk: number, row: number): Point => ({ x: centreOf(disk), y: 58 + row * 36 });
  const stateOf = (disk: number, name: string): BlockState => {
    if (disk === 1) return hasFailed ? 'lost' : 'stored';
    if (name !== INVOICES) return 'stored';
    return isValid(onFirst) ? 'new' : 'damaged';
  };
  const fail = failHandle(2, { x: centreOf(1), y: 210 }, lang);
  const label = text('startScrub');
  const scrub: Handle = { action: 'scrub', x: centreOf(0), y: 210, icon: SearchCheck, label, name: label };
  const lastRow = BLOCKS.indexOf(INVOICES);
  const checkedRow = mix(0, lastRow, linear(time, scrubAt + 0.4, CHECKING_S - 0.8));
  const status = phase === 'lost' ? 'unreadable' : 'unnoticed';
  return {
    picture: (
      <>
        {[0, 1].map((disk) => (
          <g key={disk}>
            <Disk
              {...DISK}
              x={centreOf(disk) - DISK.width / 2}
              label={text('disk', { number: disk + 1 })}
              state={disk === 1 && hasFailed ? 'broken' : 'present'}
            />
            {BLOCKS.map((name, row) => (
              <Block key={name} {...placeOf(disk, row)} {...BLOCK} state={stateOf(disk, name)}>
                {text(`block.${name}`)}
              </Block>
            ))}
          </g>
        ))}
        <Badge
          x={centreOf(0)}
          y={DISK.y + DISK.height}
          tone={isValid(onFirst) ? 'healthy' : 'failed'}
          opacity={phase === 'checking' ? 0 : 1}
        >
          {text(isValid(onFirst) ? 'repaired' : status)}
        </Badge>
        {time >= scrubAt && (
          <Label x={centreOf(0)} y={210} colour="muted">
            {text('withoutScrub')}
          </Label>
        )}
        {phase === 'checking' && (
          <rect
            x={centreOf(0) - 66}
            y={placeOf(0, checkedRow).y - 18}
            width={2 * spread + 132}
            height={36}
            rx={7}
            fill="none"
            stroke="var(--ink)"
            stroke-width={2}
          />
        )}
        {phase === 'checking' && time > foundAt && (
          <Block
            {...between(placeOf(1, lastRow), placeOf(0, lastRow), eased(time, foundAt, COPYING_S))}
            {...BLOCK}
            state="new"
          >
            {text(`block.${INVOICES}`)}
          </Block>
        )}
      </>
    ),
    result: text(`${phase}.result`),
    detail: text(`${phase}.detail`),
    handles: { unnoticed: [fail], lost: [scrub], checking: [], scrubbed: [fail], survived: [] }[phase],
    nextStop: nextOf(time, [foundAt, repairedAt]),
  };
}

const SURVIVED = {
  time: 6,
  actions: [...momentAt(6, { fail: 0, scrub: 1 }).actions, { name: 'fail', at: 6 }],
};

export const SCRUB: Figure = {
  texts: textsOfFigure(mirrorTexts, 'scrub'),
  heights: { wide: 256, narrow: 256 },
  frame,
  stills: [momentAt(0, { fail: 0 }), SURVIVED],
  states: [momentAt(0), momentAt(5, { scrub: 0 })],
};
