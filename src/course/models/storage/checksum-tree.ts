/** A small Merkle tree: an uberblock, two pointer blocks and four data blocks, each stored in one or more copies. */
import { blockChecksum, flipBit } from './block-checksum.ts';
import { type CheckedCopy, isMismatch, unreadCopy, verifiedRead } from './self-healing.ts';

export const CHILDREN = { P1: ['A', 'B'], P2: ['C', 'D'] } as const;
export type PointerBlock = keyof typeof CHILDREN;
export type DataBlock = (typeof CHILDREN)[PointerBlock][number];
export type TreeBlock = PointerBlock | DataBlock;
export const POINTER_BLOCKS: readonly PointerBlock[] = ['P1', 'P2'];
export const DATA_BLOCKS: readonly DataBlock[] = POINTER_BLOCKS.flatMap((block) => CHILDREN[block]);
export const TREE_BLOCKS: readonly TreeBlock[] = [...POINTER_BLOCKS, ...DATA_BLOCKS];

export const DAMAGES = ['flip', 'lost', 'misdirected'] as const;
export const POOL_LAYOUTS = ['mirror', 'single', 'copies'] as const;
export const CHECKSUM_PLACES = ['parent', 'beside'] as const;
type Damage = (typeof DAMAGES)[number];
type Layout = (typeof POOL_LAYOUTS)[number];
type ChecksumLocation = (typeof CHECKSUM_PLACES)[number];

export type TreeAction =
  | readonly ['layout', Layout]
  | readonly ['place', ChecksumLocation]
  | readonly ['kind', Damage]
  | readonly ['damage', TreeBlock, copy: number]
  | readonly ['read', DataBlock]
  | readonly ['scrub'];

export interface ChecksumTree {
  readonly layout: Layout;
  readonly place: ChecksumLocation;
  readonly damage: Damage;
  readonly blocks: ReadonlyMap<TreeBlock, readonly CheckedCopy[]>;
  /** The outcome for each data block that the last action tried to read. */
  readonly outcomes: ReadonlyMap<DataBlock, 'correct' | 'wrong' | 'eio'>;
  readonly mismatches: number;
}

const isPointerBlock = (block: TreeBlock): block is PointerBlock => block in CHILDREN;

/**
 * Returns a block's content; a pointer block contains the checksums of its children. Version 1 is the old content
 * that a lost write leaves behind.
 */
export function contentOf(block: TreeBlock, version = 2): string {
  if (!isPointerBlock(block)) return `${block} version ${version}`;
  return CHILDREN[block].map((child) => blockChecksum(contentOf(child, version)).toString(16)).join(' ');
}

/** The disk of each copy. Metadata is stored twice per disk (ditto blocks). */
export function disksOf(layout: Layout, block: TreeBlock): readonly string[] {
  const disks = layout === 'mirror' ? ['sda', 'sdb'] : ['sda'];
  return isPointerBlock(block) || layout === 'copies' ? [...disks, ...disks] : disks;
}

function damagedContent(block: TreeBlock, damage: Damage): string {
  if (damage === 'flip') return flipBit(contentOf(block), 20);
  return damage === 'lost' ? contentOf(block, 1) : 'a block of another file';
}

/** Classifies a copy's content as the current version or as one of the kinds of damage. */
export const versionOf = (block: TreeBlock, content: string) =>
  DAMAGES.find((damage) => content === damagedContent(block, damage)) ?? 'current';

/**
 * Returns the checksum test for a block. A checksum stored beside the block is lost or misdirected along with it, so
 * it reveals only a flipped bit.
 */
function validator(place: ChecksumLocation, block: TreeBlock): (content: string) => boolean {
  const writtenWith = (content: string) =>
    place === 'beside' && content !== damagedContent(block, 'flip') ? content : contentOf(block);
  return (content) => blockChecksum(content) === blockChecksum(writtenWith(content));
}

const intactBlocks = (layout: Layout) =>
  new Map(
    TREE_BLOCKS.map((block) => [block, disksOf(layout, block).map(() => unreadCopy(contentOf(block)))]),
  );

export const INTACT_TREE: ChecksumTree = {
  layout: 'mirror',
  place: 'parent',
  damage: 'flip',
  blocks: intactBlocks('mirror'),
  outcomes: new Map(),
  mismatches: 0,
};

function read(tree: ChecksumTree, wanted: readonly DataBlock[], isScrub: boolean): ChecksumTree {
  const blocks = new Map(tree.blocks);
  const outcomes = new Map(tree.outcomes);
  const check = (block: TreeBlock) => {
    const copies = (blocks.get(block) ?? []).map(({ content }) => content);
    const result = verifiedRead(copies, validator(tree.place, block), { isScrub });
    blocks.set(block, result.copies);
    if (result.content === undefined) return 'eio';
    return result.content === contentOf(block) ? 'correct' : 'wrong';
  };
  for (const parent of POINTER_BLOCKS) {
    const children = wanted.filter((block) => CHILDREN[parent].some((child) => child === block));
    if (children.length === 0) continue;
    const pointers = check(parent);
    for (const child of children) outcomes.set(child, pointers === 'correct' ? check(child) : pointers);
  }
  return { ...tree, blocks, outcomes, mismatches: [...blocks.values()].flat().filter(isMismatch).length };
}

export function applyToTree(before: ChecksumTree, action: TreeAction): ChecksumTree {
  const blocks = new Map(
    [...before.blocks].map(([block, copies]) => [block, copies.map(({ content }) => unreadCopy(content))]),
  );
  const tree: ChecksumTree = { ...before, blocks, outcomes: new Map(), mismatches: 0 };
  switch (action[0]) {
    case 'layout':
      return { ...tree, layout: action[1], blocks: intactBlocks(action[1]) };
    case 'place':
      return { ...tree, place: action[1] };
    case 'kind':
      return { ...tree, damage: action[1] };
    case 'read':
      return read(tree, [action[1]], false);
    case 'scrub':
      return read(tree, DATA_BLOCKS, true);
    case 'damage': {
      const [, block, index] = action;
      const toggled = ({ content }: CheckedCopy) =>
        unreadCopy(content === contentOf(block) ? damagedContent(block, tree.damage) : contentOf(block));
      const copies = (blocks.get(block) ?? []).map((copy, at) => (at === index ? toggled(copy) : copy));
      return { ...tree, blocks: new Map(blocks).set(block, copies) };
    }
  }
}
