/** Copy-on-write leaves the old block alone, a snapshot keeps it, and a transfer sends only what has changed. */
import {
  applyToPool,
  type Births,
  type BlockAction,
  type BlockPool,
  NEW_POOL,
  spaceOf,
} from '../../../../course/models/storage/shared-blocks.ts';
import { Caption } from '../disks/parts.tsx';
import { listOf } from '../disks/texts.ts';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { blockNames } from './block-names.ts';
import { Pointers } from './Pointers.tsx';
import { Transfer } from './Transfer.tsx';
import { snapshotTexts } from './texts.ts';
import './snapshot.css';

const START: BlockPool = { ...NEW_POOL, dataset: NEW_POOL.dataset.slice(0, 3) };
const CHANGE_B: BlockAction = ['write', 1];

const after = (pool: BlockPool, ...actions: readonly BlockAction[]) => actions.reduce(applyToPool, pool);

type PointerStep = readonly ['before' | 'written' | 'taken' | 'kept', BlockPool];

function pointerView(view: 'write' | 'snapshot', steps: readonly PointerStep[]) {
  return ({ lang }: ViewProps) => {
    const text = snapshotTexts(lang);
    const states = steps.map(([name, pool]) => {
      const values = { blocks: listOf(lang, blockNames(pool.dataset)), total: spaceOf(pool).total };
      return {
        label: text(`${name}.label`),
        picture: <Pointers lang={lang} start={START} pool={pool} />,
        caption: <Caption result={text(`${name}.result`, values)}>{text(`${name}.detail`, values)}</Caption>,
      };
    });
    return <SmallFigure id={`snapshot-${view}`} title={text(`${view}.title`)} states={states} />;
  };
}

function Send({ lang }: ViewProps) {
  const text = snapshotTexts(lang);
  const first = after(START, ['snapshot'], ['send']);
  const behind = after(first, CHANGE_B);
  const second = after(behind, ['snapshot'], ['send']);
  const steps = [
    ['first', first],
    ['behind', behind],
    ['second', second],
  ] as const;
  const states = steps.map(([name, pool]) => {
    const sent: Births = pool.event.kind === 'sent' ? pool.event.blocks : [];
    const values = { sent: listOf(lang, blockNames(sent)) };
    return {
      label: text(`${name}.label`),
      picture: <Transfer lang={lang} pool={pool} sent={sent} />,
      caption: <Caption result={text(`${name}.result`, values)}>{text(`${name}.detail`, values)}</Caption>,
    };
  });
  return <SmallFigure id="snapshot-send" title={text('send.title')} states={states} />;
}

export const VIEWS: Views = {
  write: pointerView('write', [
    ['before', START],
    ['written', after(START, CHANGE_B)],
  ]),
  snapshot: pointerView('snapshot', [
    ['taken', after(START, ['snapshot'])],
    ['kept', after(START, ['snapshot'], CHANGE_B)],
  ]),
  send: Send,
};
