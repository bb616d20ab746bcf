/** ZFS notices a flipped bit by the block's checksum, and repairs it from the other disk. */
import { ArrowUp } from 'lucide-preact';
import { blockChecksum, shortChecksum } from '../../../course/models/storage/block-checksum.ts';
import { verifiedRead } from '../../../course/models/storage/self-healing.ts';
import type { Lang } from '../../../i18n/language.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import type { Figure, Frame, FrameInput, Handle } from '../../ui/live-figure/figure.ts';
import { textsOfFigure } from '../../ui/live-figure/texts.ts';
import { momentAt, nextOf, phaseAt, timeOf } from '../../ui/live-figure/time.ts';
import {
  bitHandles,
  MIRROR_HEIGHTS,
  type MirrorDisk,
  MirrorScene,
  PLACES,
  stateOf,
  TRIP_S,
  Trip,
} from './MirrorScene.tsx';
import { EXAMPLE_FLIP, flipOf, priceText, WRITTEN } from './price.ts';
import { mirrorTexts } from './texts.ts';

const READING_S = 2.5;

export const hasChecksumOf = (original: string) => (content: string) =>
  blockChecksum(content) === blockChecksum(original);
const isValid = hasChecksumOf(WRITTEN);

/** The stored checksum, beside that of the block that was read. */
function Comparison({ lang, checked }: { readonly lang: Lang; readonly checked: string | undefined }) {
  const text = mirrorTexts(lang);
  const tone = checked && isValid(checked) ? 'healthy' : 'failed';
  return (
    <>
      <Label x={checked ? -12 : 0} y={5} anchor={checked ? 'end' : 'middle'}>
        {text('stored', { checksum: shortChecksum(WRITTEN) })}
      </Label>
      {checked && (
        <Label x={-6} y={5} anchor="start" colour={tone} isBold>
          {`${tone === 'healthy' ? '=' : '≠'} ${text('computed', { checksum: shortChecksum(checked) })}`}
        </Label>
      )}
    </>
  );
}

function frame(input: FrameInput, canRepair: boolean): Frame {
  const { lang, layout, time } = input;
  const text = mirrorTexts(lang);
  const flip = flipOf(input);
  const readAt = flip.at + READING_S;
  const secondReadAt = timeOf(input, 'read');
  const matchedAt = secondReadAt + TRIP_S;
  const paidAt = matchedAt + TRIP_S;
  const repairAt = paidAt + READING_S;
  const times = {
    damaged: flip.at,
    heldBack: readAt + TRIP_S,
    matched: matchedAt,
    repaired: repairAt + TRIP_S,
  };
  const phase = phaseAt(time, 'summed', times);
  const { content = WRITTEN, copies } = verifiedRead([flip.content, WRITTEN], isValid);
  const values = { price: priceText(content, lang), wrong: priceText(flip.content, lang) };
  const first: MirrorDisk =
    phase === 'repaired'
      ? { content: copies[0]?.content, status: { tone: 'healthy', text: text('repaired') } }
      : {
          content: flip.content,
          status: phase === 'summed' ? undefined : { tone: 'failed', text: text('bitFlipped') },
        };
  const checked = phaseAt(time, undefined, { first: times.heldBack, second: matchedAt });
  const [, second] = PLACES[layout].disks;
  const handles: Handle[] = phase === 'summed' ? bitHandles(input) : [];
  if (canRepair && time < secondReadAt)
    handles.push({
      action: 'read',
      x: second.x + 236,
      y: second.y + 30,
      icon: ArrowUp,
      name: text('readSecond'),
    });
  return {
    picture: (
      <>
        <MirrorScene
          input={input}
          name={text('zfs')}
          disks={[first, { content: WRITTEN }]}
          paid={time >= paidAt ? content : undefined}
        >
          <Comparison lang={lang} checked={checked && { first: flip.content, second: content }[checked]} />
        </MirrorScene>
        <Trip input={input} cable={0} start={readAt} state={stateOf(flip.content)}>
          {values.wrong}
        </Trip>
        <Trip input={input} cable={1} start={secondReadAt}>
          {values.price}
        </Trip>
        <Trip input={input} cable="shop" start={matchedAt}>
          {values.price}
        </Trip>
        <Trip input={input} cable={0} start={repairAt} isDownwards>
          {values.price}
        </Trip>
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles,
    nextStop: nextOf(time, [flip.at + 0.1, times.heldBack, paidAt, times.repaired]),
  };
}

const HELD_BACK = momentAt(9, { [EXAMPLE_FLIP]: 0 });

export const DETECT: Figure = {
  texts: textsOfFigure(mirrorTexts, 'detect'),
  heights: MIRROR_HEIGHTS,
  frame: (input) => frame(input, false),
  stills: [momentAt(0), HELD_BACK],
  states: [momentAt(0), momentAt(1, { [EXAMPLE_FLIP]: 0 }), HELD_BACK],
};

const REPAIRED = momentAt(9, { read: 0 });

/** Begins where `DETECT` ends. */
export const REPAIR: Figure = {
  texts: textsOfFigure(mirrorTexts, 'repair'),
  heights: MIRROR_HEIGHTS,
  frame: (input) =>
    frame({ ...input, actions: [{ name: EXAMPLE_FLIP, at: -HELD_BACK.time }, ...input.actions] }, true),
  stills: [momentAt(0), REPAIRED],
  states: [momentAt(0), momentAt(2 * TRIP_S, { read: 0 }), REPAIRED],
};
