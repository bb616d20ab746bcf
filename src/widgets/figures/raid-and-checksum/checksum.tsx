/** ZFS notices a flipped bit by the block's checksum, and repairs it from the other disk. */
import { blockChecksum, shortChecksum } from '#course/models/storage/block-checksum.ts';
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
  useLang,
} from '../authoring.ts';
import { EqualSign } from './EqualSign.tsx';
import {
  bitHandles,
  MIRROR_HEIGHTS,
  type MirrorDisk,
  MirrorDrawing,
  stateOf,
  TRIP_S,
  Trip,
} from './MirrorDrawing.tsx';
import { EXAMPLE_FLIP, flipsIn, NO_FLIP, priceText, WRITTEN } from './price.ts';
import { mirrorTexts } from './texts.ts';

/** When each step begins, in seconds after the flip. */
const FIRST_READ_S = 1.5;
const HELD_BACK_S = FIRST_READ_S + TRIP_S;
const SECOND_READ_S = HELD_BACK_S + 1.5;
const MATCHED_S = SECOND_READ_S + TRIP_S;
const PAID_S = MATCHED_S + TRIP_S;
const REPAIR_S = PAID_S + 2;
const REPAIRED_S = REPAIR_S + TRIP_S;

export const hasChecksumOf = (original: string) => (content: string) =>
  blockChecksum(content) === blockChecksum(original);
const isValid = hasChecksumOf(WRITTEN);
const zfsRead = (onFirst: string) => verifiedRead([onFirst, WRITTEN], isValid);

/** The stored checksum, beside that of the block that was read. */
function Comparison({ checked }: { readonly checked: string | undefined }) {
  const text = mirrorTexts(useLang());
  const tone = checked && isValid(checked) ? 'healthy' : 'failed';
  return (
    <>
      <Label x={checked ? -16 : 0} y={5} anchor={checked ? 'end' : 'middle'}>
        {text('stored', { checksum: shortChecksum(WRITTEN) })}
      </Label>
      {checked && (
        <>
          <EqualSign x={0} y={0} isEqual={tone === 'healthy'} />
          <Label x={16} y={5} anchor="start" colour={tone} isBold>
            {text('computed', { checksum: shortChecksum(checked) })}
          </Label>
        </>
      )}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, time } = input;
  const text = mirrorTexts(lang);
  const flips = flipsIn(input);
  const { at, content: damaged } = flips.at(-1) ?? NO_FLIP;
  const stops = { heldBack: at + HELD_BACK_S, matched: at + PAID_S, repaired: at + REPAIRED_S };
  const phase = phaseAt(time, 'summed', { damaged: at, ...stops });
  const { content = WRITTEN, copies } = zfsRead(damaged);
  const values = { price: priceText(content, lang), wrong: priceText(damaged, lang) };
  const canFlip = phase === 'summed' || phase === 'repaired';
  const first: MirrorDisk =
    phase === 'repaired'
      ? { content: copies[0]?.content, status: { tone: 'healthy', text: text('repaired') } }
      : { content: damaged, status: canFlip ? undefined : { tone: 'failed', text: text('bitFlipped') } };
  const checked = phaseAt(time, undefined, { first: stops.heldBack, second: at + MATCHED_S });
  const served = flips.filter((flip) => time >= flip.at + PAID_S);
  return {
    picture: (
      <>
        <MirrorDrawing
          input={input}
          name={text('zfs')}
          disks={[{ ...first, canFlip }, { content: WRITTEN }]}
          paid={time >= stops.matched ? content : undefined}
          sales={served.flatMap((flip) => zfsRead(flip.content).content ?? [])}
        >
          <Comparison checked={checked && { first: damaged, second: content }[checked]} />
        </MirrorDrawing>
        <Trip input={input} cable={0} start={at + FIRST_READ_S} state={stateOf(damaged)}>
          {values.wrong}
        </Trip>
        <Trip input={input} cable={1} start={at + SECOND_READ_S}>
          {values.price}
        </Trip>
        <Trip input={input} cable="shop" start={at + MATCHED_S}>
          {values.price}
        </Trip>
        <Trip input={input} cable={0} start={at + REPAIR_S} isDownwards>
          {values.price}
        </Trip>
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles: canFlip ? bitHandles(input) : [],
    nextStop: nextOf(time, [at + 0.1, ...Object.values(stops)]),
  };
}

const afterFlip = (seconds: number) => momentAt(seconds, { [EXAMPLE_FLIP]: 0 });

export const DETECT: Figure = {
  texts: textsOfFigure(mirrorTexts, 'detect'),
  heights: MIRROR_HEIGHTS,
  frame,
  stills: [HELD_BACK_S, REPAIRED_S].map(afterFlip),
  states: [momentAt(0), ...[1, HELD_BACK_S, REPAIRED_S].map(afterFlip)],
};

/** The same figure. Its states begin where ZFS has found the damage. */
export const REPAIR: Figure = { ...DETECT, states: [HELD_BACK_S, PAID_S, REPAIRED_S].map(afterFlip) };
