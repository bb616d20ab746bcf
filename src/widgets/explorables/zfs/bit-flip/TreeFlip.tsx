/**
 * A widget in which the reader damages block copies in a ZFS checksum tree and follows a read from the uberblock
 * down.
 */

import '../../../ui/drawings/disk.css';
import { shortChecksum } from '#course/models/storage/block-checksum.ts';
import {
  applyToTree,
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
  versionOf,
} from '#course/models/storage/checksum-tree.ts';
import {
  Button,
  Checkbox,
  Select,
  Status,
  StatusIcon,
  useActionLog,
  useLang,
  withErrorBoundary,
} from '../../../authoring.ts';
import { BlockFrame, Moves, Result } from '../block-parts/parts.tsx';
import { blockInFocus, isQuestionPool, TREE_PRESETS, treeCodec, treeOutcome } from './settings.ts';
import { type BitFlipTexts, bitFlipTexts, COPY_TONES } from './texts.ts';
import './tree.css';

interface View {
  readonly text: BitFlipTexts;
  readonly tree: ChecksumTree;
  readonly focus: DataBlock;
  readonly run: (action: TreeAction) => void;
}

const wasRead = (tree: ChecksumTree, block: TreeBlock) =>
  tree.blocks.get(block)?.some(({ status }) => status !== 'unread');

const isOnPath = ({ focus }: View, block: TreeBlock) =>
  block === focus ||
  POINTER_BLOCKS.some((parent) => parent === block && CHILDREN[parent].some((child) => child === focus));

function describe({ text, focus, tree: { outcomes, mismatches, blocks, place } }: View): string {
  const hasDamagedCopy = [...blocks].some(([block, copies]) =>
    copies.some(({ content }) => content !== contentOf(block)),
  );
  if (outcomes.size === 0 && hasDamagedCopy) return text('say.tree.damaged');
  if (outcomes.size === 0) return text(place === 'beside' ? 'say.tree.beside' : 'say.tree.intact');
  for (const outcome of ['wrong', 'eio'] as const) {
    const affected = [...outcomes].filter(([, one]) => one === outcome).map(([block]) => block);
    if (affected.length > 0) return text(`say.tree.${outcome}`, { blocks: affected.join(', ') });
  }
  const [first] = blocks.get(focus) ?? [];
  if (mismatches === 1 && first?.status === 'repaired' && place === 'parent')
    return text('say.tree.healed', {
      block: focus,
      expected: shortChecksum(first.content),
      found: shortChecksum(first.found),
    });
  if (mismatches > 0) return text.plural('say.tree.repaired', mismatches, { mismatches });
  return text(hasDamagedCopy ? 'say.tree.hidden' : 'say.tree.correct');
}

function Pointers({ view, blocks }: { readonly view: View; readonly blocks: readonly TreeBlock[] }) {
  return (
    <>
      {blocks.map((block) => (
        <code key={block} class="merkle-pointer" data-read={wasRead(view.tree, block)}>
          {view.tree.place === 'parent' && isOnPath(view, block)
            ? `${block} = ${shortChecksum(contentOf(block))}`
            : block}
        </code>
      ))}
    </>
  );
}

function Copies({ view, block }: { readonly view: View; readonly block: TreeBlock }) {
  const { text, tree, run } = view;
  const disks = disksOf(tree.layout, block);
  const copies = tree.blocks.get(block) ?? [];
  const isIntact = copies.every(({ found }) => found === contentOf(block));
  return (
    <div class="merkle-copies" data-intact={isIntact}>
      {copies.map(({ found, content, status }, copy) => {
        const isDamaged = content !== contentOf(block);
        const isUndetected = isDamaged && status !== 'invalid';
        const hasChecksum = found !== contentOf(block) || block === view.focus;
        return (
          <button
            key={copy}
            type="button"
            class="draw-disk"
            aria-pressed={isDamaged}
            data-tone={isUndetected ? 'failed' : COPY_TONES[status]}
            data-repaired={status === 'repaired'}
            onClick={() => run(['damage', block, copy])}
          >
            <span class="sr-only">{text('damageCopy', { block, copy: copy + 1 })}</span>
            <b>
              <StatusIcon /> {disks[copy]}
            </b>{' '}
            <span class="merkle-verdict">{status === 'unread' ? '' : text(`copy.${status}`)}</span>{' '}
            <span class="merkle-found">{text(`version.${versionOf(block, found)}`)}</span>{' '}
            <code class="merkle-found">{hasChecksum && shortChecksum(found)}</code>
          </button>
        );
      })}
    </div>
  );
}

function Answer({ view: { text, tree, focus } }: { readonly view: View }) {
  const outcome = tree.outcomes.get(focus);
  const label = text('application', { block: focus });
  if (!outcome) return <Result tone="unknown" label={label} value="?" verdict={text('copy.unread')} />;
  if (outcome === 'eio') return <Result tone="failed" label={label} value="EIO" verdict={text('eio')} />;
  const accepted = tree.blocks.get(focus)?.find(({ status }) => status === 'valid');
  const version = accepted ? versionOf(focus, accepted.content) : 'misdirected';
  return (
    <Result
      tone={outcome === 'correct' ? 'healthy' : 'failed'}
      label={label}
      value={text(`version.${version}`)}
      verdict={text(outcome)}
    />
  );
}

function DataNode({ view, block }: { readonly view: View; readonly block: DataBlock }) {
  const { text, tree, run } = view;
  const outcome = tree.outcomes.get(block);
  return (
    <li data-read={wasRead(tree, block)}>
      <div class="draw-panel merkle-block">
        <p>
          <b>{text('dataBlock', { block })}</b>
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
      <ul class="plain-list">
        {POINTER_BLOCKS.map((parent) => (
          <li key={parent} data-read={wasRead(tree, parent)}>
            <div class="draw-panel merkle-block merkle-parent">
              <p>
                <b>{text('pointerBlock', { block: parent })}</b>
                <Pointers view={view} blocks={CHILDREN[parent]} />
              </p>
              <Copies view={view} block={parent} />
            </div>
            <ul class="plain-list">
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

function TreeFlip() {
  const text = bitFlipTexts(useLang());
  const { linked, actions, run, isFull } = useActionLog(treeCodec);
  const tree = actions.reduce(applyToTree, INTACT_TREE);
  const focus = blockInFocus(actions);
  const view = { text, tree, focus, run };
  const isDamaged = tree.blocks.get(focus)?.[0]?.content !== contentOf(focus);
  return (
    <BlockFrame
      linked={linked}
      isFull={isFull}
      title={text('tree.title')}
      question={text('tree.question')}
      presets={TREE_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={describe(view)}
      guess={{
        options: { wrong: text('guess.old'), eio: text('guess.error'), correct: text('guess.new') },
        outcome: treeOutcome(tree),
        isOffTrack: !isQuestionPool(tree),
      }}
      more={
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
          <Button onClick={() => run(['scrub'])}>{text('scrub')}</Button>
        </div>
      }
    >
      <Moves
        moves={[
          {
            label: text(`cause.${tree.damage}`, { block: focus }),
            run: () => run(['damage', focus, 0]),
            isDisabled: isDamaged,
          },
          { label: text('readFocus', { block: focus }), run: () => run(['read', focus]) },
        ]}
        next={isDamaged ? 1 : 0}
      >
        <Checkbox
          label={text('beside')}
          value={tree.place === 'beside'}
          onChange={(isBeside) => run(['place', isBeside ? 'beside' : 'parent'])}
        />
      </Moves>
      <div class="drawing">
        <Answer view={view} />
      </div>
      <Drawing view={view} />
    </BlockFrame>
  );
}

export default withErrorBoundary(TreeFlip);
