/** The editor for the selected block or group: move, remove, change its values, or add a block. */

import {
  addInSeries,
  blockLimit,
  dissolve,
  moveNode,
  removeNode,
  setBlock,
  setKind,
  setRedundant,
} from '#course/models/block-diagram/edit.ts';
import {
  blockCount,
  findNode,
  freshId,
  type Group,
  nameOf,
  positionOf,
} from '#course/models/block-diagram/tree.ts';
import { Button, Disclosure, useLang } from '../../../authoring.ts';
import { BlockEditor } from './BlockEditor.tsx';
import { GroupEditor } from './GroupEditor.tsx';
import { palette, paletteBlock } from './presets.ts';
import { blockDiagramTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly root: Group;
  readonly selectedId: string;
  readonly change: (root: Group) => void;
  readonly select: (id: string) => void;
}

export function Editor({ id, root, selectedId, change, select }: Props) {
  const text = blockDiagramTexts(useLang());
  const node = findNode(root, selectedId);
  const place = positionOf(root, selectedId);
  if (!node || !place) return null;
  const isFull = blockCount(root) >= blockLimit;
  const isLast = root.members.length === 1 && place.parent.id === root.id;
  const actions = [
    { label: text('earlier'), run: () => moveNode(root, node.id, -1), isOff: false },
    { label: text('later'), run: () => moveNode(root, node.id, 1), isOff: false },
    ...(node.kind === 'block'
      ? []
      : [{ label: text('dissolve'), run: () => dissolve(root, node.id), isOff: false }]),
    { label: text('remove'), run: () => removeNode(root, node.id), isOff: isLast },
  ];
  const fieldId = `${id}-${node.id}`;
  return (
    <fieldset class="bb-editor">
      <legend class="field-label">
        {text('selected', { name: nameOf(node), place: place.index + 1, count: place.parent.members.length })}
      </legend>
      <div class="field-grid" key={node.id}>
        {node.kind === 'block' ? (
          <BlockEditor id={fieldId} block={node} change={(part) => change(setBlock(root, node.id, part))} />
        ) : (
          <GroupEditor
            id={fieldId}
            group={node}
            setKind={(kind) => change(setKind(root, node.id, kind))}
            setRule={(rule) => change(setRedundant(root, node.id, rule))}
          />
        )}
      </div>
      <div class="button-row">
        {actions.map(({ label, run, isOff }) => (
          <Button key={label} disabled={isOff} onClick={() => change(run())}>
            {label}
          </Button>
        ))}
      </div>
      <Disclosure title={text('add')}>
        <div class="button-row">
          {palette.map((item) => (
            <Button
              key={item}
              disabled={isFull}
              onClick={() => {
                change(addInSeries(root, node.id, paletteBlock(item, text)));
                select(freshId(root));
              }}
            >
              + {text(`block.${item}`)}
            </Button>
          ))}
        </div>
      </Disclosure>
      {isFull ? <p class="field-hint">{text('full', { limit: blockLimit })}</p> : null}
    </fieldset>
  );
}
