/** RAID-1 corrects an error that a disk reports, and passes on a flipped bit. */
import { Scale } from 'lucide-preact';
import { verifiedRead } from '#course/models/storage/self-healing.ts';
import {
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  momentAt,
  nextOf,
  phaseAt,
  textsOfFigure,
  timeOf,
} from '../authoring.ts';
import { failHandle } from './fail-handle.ts';
import {
  bitHandles,
  MIRROR_HEIGHTS,
  MirrorDrawing,
  PLACES,
  stateOf,
  TRIP_S,
  Trip,
} from './MirrorDrawing.tsx';
import { EXAMPLE_FLIP, flipsIn, NO_FLIP, priceText, WRITTEN } from './price.ts';
import { mirrorTexts } from './texts.ts';

/** The content of a copy for which the disk reports an error. */
const UNREADABLE = '';
const READING_S = 2.5;

/** A controller has no checksum, so it accepts the first copy that a disk can read. */
const raidRead = (copies: readonly string[]): string =>
  verifiedRead(copies, (content) => content !== UNREADABLE).content ?? UNREADABLE;

function readErrorFrame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = mirrorTexts(lang);
  const failedAt = timeOf(input, 'fail');
  const secondReadAt = failedAt + TRIP_S + READING_S;
  const paidAt = secondReadAt + 2 * TRIP_S;
  const phase = phaseAt(time, 'healthy', { reported: failedAt, corrected: paidAt });
  const read = raidRead([UNREADABLE, WRITTEN]);
  const price = priceText(read, lang);
  const first =
    phase === 'healthy'
      ? { content: WRITTEN }
      : ({ content: undefined, status: { tone: 'failed', text: text('failed') } } as const);
  const [disk] = PLACES[layout].disks;
  const fail = failHandle(1, { x: disk.x + 271, y: disk.y + 32 }, lang);
  return {
    picture: (
      <>
        <MirrorDrawing
          input={input}
          name={text('controller')}
          disks={[first, { content: WRITTEN }]}
          paid={phase === 'corrected' ? read : undefined}
          sales={phase === 'corrected' ? [read] : []}
        >
          <Label x={0} y={5} colour="degraded" opacity={time >= failedAt + TRIP_S ? 1 : 0} isBold>
            {text('seesError')}
          </Label>
        </MirrorDrawing>
        <Trip input={input} cable={0} start={failedAt} state="damaged">
          {text('error')}
        </Trip>
        <Trip input={input} cable={1} start={secondReadAt}>
          {price}
        </Trip>
        <Trip input={input} cable="shop" start={secondReadAt + TRIP_S}>
          {price}
        </Trip>
      </>
    ),
    result: text(`${phase}.result`, { price }),
    detail: text(`${phase}.detail`),
    handles: phase === 'healthy' ? [{ ...fail, labelSide: 'left' }] : [],
    nextStop: nextOf(time, [failedAt + TRIP_S, paidAt]),
  };
}

export const READ_ERROR: Figure = {
  texts: textsOfFigure(mirrorTexts, 'readError'),
  heights: MIRROR_HEIGHTS,
  frame: readErrorFrame,
  stills: [momentAt(0), momentAt(10, { fail: 0 })],
};

function flippedBitFrame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = mirrorTexts(lang);
  const [flip = NO_FLIP] = flipsIn(input);
  const readAt = flip.at + READING_S;
  const paidAt = readAt + 2 * TRIP_S;
  const compareAt = timeOf(input, 'compare');
  const comparedAt = compareAt + TRIP_S;
  const phase = phaseAt(time, 'healthy', { flipped: flip.at, passedOn: paidAt, compared: comparedAt });
  const read = raidRead([flip.content, WRITTEN]);
  const prices = { price: priceText(WRITTEN, lang), wrong: priceText(read, lang) };
  const status = phase === 'healthy' ? undefined : ({ tone: 'failed', text: text('bitFlipped') } as const);
  const place = layout === 'wide' ? { x: 100, y: 128 } : { x: 46, y: 70 };
  const compare = { action: 'compare', ...place, icon: Scale };
  const canCompare = phase === 'passedOn' && time < compareAt;
  const trips = [
    [0, readAt],
    ['shop', readAt + TRIP_S],
    [0, compareAt],
  ] as const;
  return {
    picture: (
      <>
        <MirrorDrawing
          input={input}
          name={text('controller')}
          disks={[{ content: flip.content, status, canFlip: phase === 'healthy' }, { content: WRITTEN }]}
          paid={time >= paidAt ? read : undefined}
          sales={time >= paidAt ? [read] : []}
        >
          <Label
            x={0}
            y={5}
            colour={phase === 'compared' ? 'degraded' : 'muted'}
            isBold={phase === 'compared'}
          >
            {text(phase === 'compared' ? 'either' : 'seesNoError', prices)}
          </Label>
        </MirrorDrawing>
        {trips.map(([cable, start], at) => (
          <Trip key={at} input={input} cable={cable} start={start} state={stateOf(read)}>
            {prices.wrong}
          </Trip>
        ))}
        <Trip input={input} cable={1} start={compareAt}>
          {prices.price}
        </Trip>
      </>
    ),
    result: text(`${phase}.result`, prices),
    detail: text(`${phase}.detail`, prices),
    handles: [
      ...(phase === 'healthy' ? bitHandles(input) : []),
      ...(canCompare ? [{ ...compare, label: text('compare'), name: text('compare.name') }] : []),
    ],
    nextStop: nextOf(time, [flip.at + 0.1, paidAt, comparedAt]),
  };
}

const PASSED_ON = momentAt(9, { [EXAMPLE_FLIP]: 0 });
const COMPARED = momentAt(12, { [EXAMPLE_FLIP]: 0, compare: 9 });

export const FLIPPED_BIT: Figure = {
  texts: textsOfFigure(mirrorTexts, 'flippedBit'),
  heights: MIRROR_HEIGHTS,
  frame: flippedBitFrame,
  stills: [PASSED_ON, COMPARED],
  states: [momentAt(1, { [EXAMPLE_FLIP]: 0 }), PASSED_ON, COMPARED],
};
