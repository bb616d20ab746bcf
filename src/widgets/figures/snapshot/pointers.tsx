/** Copy-on-write: a change goes to free space, and then the disk's list points to it. A snapshot keeps the old block. */
import { Camera, Check, ShoppingCart, Skull, Undo2, ZapOff } from 'lucide-preact';
import {
  Badge,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  momentAt,
  nextOf,
  phaseAt,
  textsOfFigure,
} from '../authoring.ts';
import { entryX, PointerDrawing } from './PointerDrawing.tsx';
import { NEW_ORDER, SWITCHING_S, storyAt, WRITING_S } from './story.ts';
import { snapshotTexts } from './texts.ts';

const ICONS = {
  order: ShoppingCart,
  finish: Check,
  cut: ZapOff,
  snapshot: Camera,
  attack: Skull,
  rollback: Undo2,
};
type Choice = keyof typeof ICONS;

function frame(input: FrameInput, first: 'order' | 'snapshot'): Frame {
  const { lang, layout, time } = input;
  const text = snapshotTexts(lang);
  const story = storyAt(input);
  const { takenAt, orderAt, storedAt, attackAt, rollbackAt, isCutOff } = story;
  const keptAt = storedAt + SWITCHING_S;
  const encryptedAt = attackAt + WRITING_S + SWITCHING_S;
  const starts = { taken: takenAt, kept: keptAt, attacked: attackAt, encrypted: encryptedAt };
  const played =
    first === 'order'
      ? phaseAt(time, 'before', { written: orderAt, freed: storedAt })
      : phaseAt(time, 'before', { ...starts, rolledBack: rollbackAt });
  const phase = isCutOff ? 'cutOff' : played;
  const choices: Partial<Record<typeof phase, readonly Choice[]>> = {
    before: [first],
    written: story.written === 1 ? ['finish', 'cut'] : [],
    kept: ['attack'],
    encrypted: ['rollback'],
  };
  const handles = choices[phase]?.map((action, at, { length }): Handle => {
    const label = text(`choice.${action}`);
    const handle = { action, icon: ICONS[action], label, name: label.replace('\n', ' ') };
    if (length === 1) return { ...handle, x: entryX(layout, 2.25), y: 40, labelSide: 'left' };
    return { ...handle, x: entryX(layout, 0.95 + at), y: 26 };
  });
  const firstStop = first === 'order' ? orderAt + WRITING_S : takenAt + 0.6;
  return {
    picture: (
      <>
        <PointerDrawing input={input} story={story} />
        <Badge x={entryX(layout, 1.75)} y={40} tone="degraded" opacity={Number(isCutOff)}>
          {text('choice.cut')}
        </Badge>
      </>
    ),
    result: text(`${phase}.result`, { order: NEW_ORDER }),
    detail: text(`${phase}.detail`, { order: NEW_ORDER }),
    handles: handles ?? [],
    nextStop: nextOf(time, [firstStop, keptAt, attackAt + WRITING_S, encryptedAt, rollbackAt + SWITCHING_S]),
  };
}

const FINISHED = momentAt(4, { order: 0, finish: 2 });

export const COPY_ON_WRITE: Figure = {
  texts: textsOfFigure(snapshotTexts, 'write'),
  heights: { wide: 246, narrow: 246 },
  frame: (input) => frame(input, 'order'),
  stills: [momentAt(2, { order: 0 }), FINISHED],
  states: [momentAt(0), FINISHED],
};

const ENCRYPTED = momentAt(9, { snapshot: 0, attack: 6 });
const ROLLED_BACK = momentAt(11, { snapshot: 0, attack: 6, rollback: 9 });

export const SNAPSHOT: Figure = {
  texts: textsOfFigure(snapshotTexts, 'keep'),
  heights: { wide: 314, narrow: 314 },
  frame: (input) => frame(input, 'snapshot'),
  stills: [ENCRYPTED, ROLLED_BACK],
  states: [momentAt(1, { snapshot: 0 }), momentAt(6, { snapshot: 0 }), ENCRYPTED, ROLLED_BACK],
};
