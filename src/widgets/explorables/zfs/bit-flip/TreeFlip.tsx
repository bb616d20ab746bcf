/** Damage copies in a checksum tree and follow a read from the uberblock down. */

import '../../../ui/drawings/disk.css';
import { shortChecksum } from '../../../../course/models/storage/block-checksum.ts';
import {
  applyToTree,
  CHECKSUM_PLACES,
  CHILDREN,
  type ChecksumTree,
  contentOf,
  DAMAGES,
  type DataBlock,
  disksOf,
  INTACT_TREE,
  POINTER_BLOCKS,
  POOL_LAYOUTS,
  type TreeAction,
  type TreeBlock,
} from '../../../../course/models/storage/checksum-tree.ts';
import { useActionLog } from '../../../ui/controls/action-log.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { Sign, Status } from '../../../ui/drawings/Sign.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { BlockFrame } from '../parts/parts.tsx';
import { TREE_PRESETS, treeCodec } from './settings.ts';
import { type BitFlipTexts, bitFlipTexts, COPY_TONES } from './texts.ts';
import './tree.css';

interface View {
  readonly text: BitFlipTexts;
  readonly tree: ChecksumTree;
  readonly run: (action: TreeAction) => void;
}

const wasRead = (tree: ChecksumTree, block: TreeBlock) =>
  tree.blocks.get(block)?.some(({ status }) => status !== 'unread');

function describe({ text, tree: { outcomes, mismatches, blocks } }: View): string {
  const hidden = [...blocks].some(([block, copies]) =>
    copies.some(({ content }) => content !== contentOf(block)),
  );
  if (outcomes.size === 0) return text(hidden ? 'say.tree.damaged' : 'say.tree.intact');
  for (const outcome of ['wrong', 'eio'] as const) {
    const affected = [...outcomes].filter(([, one]) => one === outcome).map(([block]) => block);
    if (affected.length > 0) return text(`say.tree.${outcome}`, { blocks: affected.join(', ') });
  }
  if (mismatches > 0)
    return text(mismatches === 1 ? 'say.tree.repairedOne' : 'say.tree.repaired', { mismatches });
  return text(hidden ? 'say.tree.hidden' : 'say.tree.correct');
}

function Pointers({ view, blocks }: { readonly view: View; readonly blocks: readonly TreeBlock[] }) {
  return (
    <>
      {blocks.map((block) => (
        <code key={block} class="merkle-pointer" data-read={wasRead(view.tree, block)}>
          {view.tree.place === 'parent' ? `${block}: ${shortChecksum(contentOf(block))}` : block}
        </code>
      ))}
    </>
  );
}

function Copies({ view: { text, tree, run }, block }: { readonly view: View; readonly block: TreeBlock }) {
  const disks = disksOf(tree.layout, block);
  return (
    <div class="merkle-copies">
      {tree.blocks.get(block)?.map(({ found, content, status }, copy) => {
        const isDamaged = content !== contentOf(block);
        const isHidden = isDamaged && status !== 'invalid';
        return (
          <button
            key={copy}
            type="button"
            class="draw-disk"
            aria-pressed={isDamaged}
            data-tone={isHidden ? 'failed' : COPY_TONES[status]}
            onClick={() => run(['damage', block, copy])}
          >
            <span class="sr-only">{text('damageCopy', { block, copy: copy + 1 })}</span>
            <Sign /> {disks[copy]}{' '}
            <code>{status === 'repaired' ? <s>{shortChecksum(found)}</s> : shortChecksum(found)}</code>{' '}
            <span class={status === 'unread' && !isDamaged ? 'sr-only' : 'merkle-verdict'}>
              {text(status === 'unread' && isDamaged ? 'copy.damaged' : `copy.${status}`)}
            </span>
          </button>
        );
      })}
    </div>
  );
}

function DataNode({ view, block }: { readonly view: View; readonly block: DataBlock }) {
  const { text, tree, run } = view;
  const outcome = tree.outcomes.get(block);
  return (
    <li data-read={wasRead(tree, block)}>
      <div class="draw-panel merkle-block">
        <p>
          <b>{block}</b>
          {outcome && (
            <Status tone={outcome === 'correct' ? 'healthy' : 'failed'}>{text(`outcome.${outcome}`)}</Status>
          )}
          <Button aria-label={text('readBlock', { block })} onClick={() => run(['read', block])}>
            {text('readShort')}
          </Button>
        </p>
        <Copies view={view} block={block} />
      </div>
    </li>
  );
}

function Drawing({ view }: { readonly view: View }) {
  const { text, tree } = view;
  return (
    <div class="drawing merkle" data-read={tree.outcomes.size > 0}>
      <div class="draw-panel merkle-block">
        <p>
          <b>Uberblock</b> <Pointers view={view} blocks={POINTER_BLOCKS} />
        </p>
      </div>
      <ul>
        {POINTER_BLOCKS.map((parent) => (
          <li key={parent} data-read={wasRead(tree, parent)}>
            <div class="draw-panel merkle-block">
              <p>
                <b>{text('pointerBlock', { block: parent })}</b>
                <Pointers view={view} blocks={CHILDREN[parent]} />
              </p>
              <Copies view={view} block={parent} />
            </div>
            <ul>
              {CHILDREN[parent].map((block) => (
                <DataNode key={block} view={view} block={block} />
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </div>
  );
}

export default function TreeFlip({ lang }: { readonly lang: Lang }) {
  const text = bitFlipTexts(lang);
  const { linked, actions, run, isFull } = useActionLog(treeCodec);
  const tree = actions.reduce(applyToTree, INTACT_TREE);
  const view = { text, tree, run };
  return (
    <BlockFrame
      {...{ lang, linked, isFull }}
      title={text('tree.title')}
      question={text('tree.question')}
      presets={TREE_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={describe(view)}
    >
      <div class="blk-controls blk-secondary">
        <Select
          id={`${linked.id}-layout`}
          label={text('layout')}
          options={POOL_LAYOUTS.map((value) => ({ value, label: text(`layout.${value}`) }))}
          value={tree.layout}
          onChange={(layout) => run(['layout', layout])}
        />
        <Select
          id={`${linked.id}-damage`}
          label={text('damage')}
          options={DAMAGES.map((value) => ({ value, label: text(`damage.${value}`) }))}
          value={tree.damage}
          onChange={(damage) => run(['kind', damage])}
        />
        <Select
          id={`${linked.id}-place`}
          label={text('place')}
          options={CHECKSUM_PLACES.map((value) => ({ value, label: text(`place.${value}`) }))}
          value={tree.place}
          onChange={(place) => run(['place', place])}
        />
        <Button onClick={() => run(['scrub'])}>{text('scrub')}</Button>
      </div>
      <Drawing view={view} />
    </BlockFrame>
  );
}
