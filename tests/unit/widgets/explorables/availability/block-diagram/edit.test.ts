import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blocksOf, nodesOf, validateDiagram } from '#availability/diagram.ts';
import {
  addInParallel,
  addInSeries,
  blockLimit,
  dissolve,
  moveBeside,
  moveNode,
  removeNode,
  setBlock,
  setKind,
  setRedundant,
} from '#course/models/block-diagram/edit.ts';
import { readDiagram, writeDiagram } from '#course/models/block-diagram/notation.ts';
import { type Group, selectableId } from '#course/models/block-diagram/tree.ts';
import {
  palette,
  paletteBlock,
  presetDiagrams,
} from '#widgets/explorables/availability/block-diagram/presets.ts';
import { blockDiagramTexts } from '#widgets/explorables/availability/block-diagram/texts.ts';

const text = blockDiagramTexts('en');
const chain = presetDiagrams(text).chain;
const names = (root: Group) => blocksOf(root).map(({ name }) => name);
const written = (root: Group) => writeDiagram(root).replaceAll(/\*[\d.-]+(?=[~)])/gu, '');

describe('editing a block diagram', () => {
  it('adding a parallel switch creates a group of two, and a third joins it', () => {
    const two = addInParallel(chain, 'n2');
    expect(written(two)).toBe('s(bUPS~r1*0(bSwitch~bSwitch)~bServer~bHypervisor~bGuest%2Fapp)');
    expect(written(addInParallel(two, 'n2'))).toContain('r1*0(bSwitch~bSwitch~bSwitch)');
  });

  it('a block added after a branch makes that branch a series', () => {
    const two = addInParallel(chain, 'n2');
    const longer = addInSeries(two, 'n2', paletteBlock('server', text));
    expect(written(longer)).toContain('r1*0(s(bSwitch~bServer)~bSwitch)');
    expect(names(addInSeries(chain, 'n1', paletteBlock('guest', text)))[1]).toBe('Guest/app');
  });

  it('removing a member lowers the required count, and dissolves a group of one', () => {
    const two = addInParallel(chain, 'n2');
    const strict = setRedundant(addInParallel(two, 'n2'), 'n7', { required: 3 });
    expect(written(strict)).toContain('r3*0(');
    expect(written(removeNode(strict, 'n2'))).toContain('r2*0(');
    expect(written(removeNode(two, 'n2'))).toBe(written(chain));
  });

  it('a block moves within its group, and out of it at the edge', () => {
    expect(names(moveNode(chain, 'n2', -1)).slice(0, 2)).toEqual(['Switch', 'UPS']);
    expect(moveNode(chain, 'n1', -1)).toBe(chain);
    const triple = addInParallel(addInParallel(chain, 'n2'), 'n2');
    expect(written(moveNode(triple, 'n2', -1))).toContain('s(bUPS~bSwitch~r1*0(bSwitch~bSwitch)');
  });

  it('a block can be dragged into a group, but a group not into itself', () => {
    const two = addInParallel(chain, 'n2');
    const inside = moveBeside(two, 'n1', 'n2', 'after');
    expect(written(inside)).toContain('s(r1*0(bSwitch~bUPS~bSwitch)');
    expect(moveBeside(two, 'n7', 'n2', 'before')).toBe(two);
    expect(moveBeside(two, 'n0', 'n2', 'before')).toBe(two);
  });

  it('the service never becomes empty', () => {
    let root = chain;
    for (const { id } of blocksOf(chain)) root = removeNode(root, id);
    expect(names(root)).toEqual(['Guest/app']);
  });
});

type Change = (root: Group, id: string, other: string) => Group;

describe('any sequence of changes', () => {
  const change = fc.oneof(
    fc.constantFrom<Change>(
      addInParallel,
      removeNode,
      dissolve,
      (root, id) => moveNode(root, id, -1),
      (root, id) => moveNode(root, id, 1),
      (root, id, other) => moveBeside(root, id, other, 'before'),
      (root, id, other) => moveBeside(root, id, other, 'after'),
      (root, id) => setKind(root, id, 'series'),
      (root, id) => setKind(root, id, 'redundant'),
      (root, id) => setBlock(root, id, { name: 'x' }),
    ),
    fc.nat(9).map(
      (required): Change =>
        (root, id) =>
          setRedundant(root, id, { required: required + 1, beta: 0.1 }),
    ),
    fc.constantFrom(...palette).map(
      (item): Change =>
        (root, id) =>
          addInSeries(root, id, paletteBlock(item, text)),
    ),
  );

  it('leaves a valid diagram with unique ids that round-trips through its link', async () => {
    const run = fc.array(fc.tuple(change, fc.nat(100), fc.nat(100)), { maxLength: 30 });
    await fc.assert(
      fc.property(fc.constantFrom(...Object.keys(presetDiagrams(text))), run, (preset, changes) => {
        let root = presetDiagrams(text)[preset];
        for (const [apply, a, b] of changes) {
          const ids = nodesOf(root).map(({ id }) => id);
          root = apply(root, ids[a % ids.length] ?? '', ids[b % ids.length] ?? '');
        }
        const ids = nodesOf(root).map(({ id }) => id);
        expect(new Set(ids).size).toBe(ids.length);
        expect(validateDiagram(root)).toEqual([]);
        expect(blocksOf(root).length).toBeLessThanOrEqual(blockLimit);
        expect(ids).toContain(selectableId(root, 'n99'));
        const back = readDiagram(writeDiagram(root));
        expect(back && writeDiagram(back)).toBe(writeDiagram(root));
      }),
      { numRuns: 300 },
    );
  });
});
