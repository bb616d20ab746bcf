/**
 * A reliability block diagram editor: models a service as blocks in series and in parallel, and shows the formula and
 * the block most worth improving.
 */
import { useState } from 'preact/hooks';
import { formatHours } from '#availability/notation/duration.ts';
import {
  Disclosure,
  type Lang,
  LinkedFrame,
  Presets,
  type SettingsCodec,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import './block-diagram.css';
import { formatAvailability } from '#availability/notation/percent.ts';
import { addInParallel, moveBeside } from '#course/models/block-diagram/edit.ts';
import { type BlockDiagramView, buildDiagramView } from '#course/models/block-diagram/model.ts';
import { readDiagram, writeDiagram } from '#course/models/block-diagram/notation.ts';
import { findNode, type Group, nameOf, positionOf, selectableId } from '#course/models/block-diagram/tree.ts';
import { Actions } from './Actions.tsx';
import { DiagramView } from './DiagramView.tsx';
import { Editor } from './Editor.tsx';
import { Findings, Total } from './Findings.tsx';
import { type BlockDiagramPreset, presetDiagrams } from './presets.ts';
import { blockDiagramTexts } from './texts.ts';
import { useDragging } from './useDragging.ts';

/** Encodes the block builder's diagram in the URL. */
export function diagramCodec(id: string, initial: Group): SettingsCodec<Group> {
  return {
    id,
    initial,
    opening: initial,
    encode: (root) => ({ blocks: writeDiagram(root) }),
    decode: ({ blocks }) => (blocks === undefined ? initial : readDiagram(blocks)),
  };
}

/** Describes the selected node's position, so that screen readers announce a move. */
export function selectionText(lang: Lang, root: Group, id: string): string {
  const node = findNode(root, id);
  const place = positionOf(root, id);
  if (!node || !place) return '';
  return blockDiagramTexts(lang)('happenedSelected', {
    name: nameOf(node),
    place: place.index + 1,
    count: place.parent.members.length,
  });
}

/** The block builder's live summary: the selection, the availability and the block most worth improving. */
export function summaryText(lang: Lang, view: BlockDiagramView): string {
  const text = blockDiagramTexts(lang);
  const whole = text('happened', {
    availability: formatAvailability(view.result.unavailability, lang),
    downtime: formatHours(view.downtimeHours, lang),
  });
  if (!view.best) return whole;
  const saved = formatHours(view.best.savedIfHalvedHours, lang);
  return `${whole} ${text('happenedBest', { name: view.best.block.name, saved })}`;
}

/** The first three blocks of the chain, in order. */
export const DEVICES = ['ups', 'switch', 'server'] as const;

/** Returns, for each device, the hours of annual downtime saved by duplicating it. */
function savings(chain: Group): readonly number[] {
  const before = buildDiagramView(chain).downtimeHours;
  return chain.members
    .slice(0, DEVICES.length)
    .map(({ id }) => before - buildDiagramView(addInParallel(chain, id)).downtimeHours);
}

/**
 * Answers the prediction question: which device of the chain saves the most downtime if it is duplicated? Undefined
 * until the reader has duplicated one of the devices and changed nothing else.
 */
export function bestDevice(chain: Group, now: Group) {
  const singleDuplications = chain.members
    .slice(0, DEVICES.length)
    .map(({ id }) => writeDiagram(addInParallel(chain, id)));
  if (!singleDuplications.includes(writeDiagram(now))) return undefined;
  const saved = savings(chain);
  return DEVICES[saved.indexOf(Math.max(...saved))];
}

interface Props {
  readonly preset?: BlockDiagramPreset;
  readonly id?: string;
}

function BlockDiagram({ preset = 'chain', id = 'block-builder' }: Props) {
  const lang = useLang();
  const text = blockDiagramTexts(lang);
  const presets = presetDiagrams(text);
  const linked = useLinkedSettings(diagramCodec(id, presets[preset]));
  const { settings: root, change } = linked;
  const [wanted, select] = useState('');
  const selectedId = selectableId(root, wanted);
  const view = buildDiagramView(root);
  // Failed blocks are stored with the diagram that they apply to, so any edit clears them.
  const diagram = writeDiagram(root);
  const [failure, setFailure] = useState<{ readonly diagram: string; readonly ids: readonly string[] }>();
  const failedIds = failure?.diagram === diagram ? failure.ids : [];
  // The total reflects all duplicated blocks, so the downtime saved by the latest duplication is stored separately.
  const [duplicate, setDuplicate] = useState<{ readonly diagram: string; readonly savedHours: number }>();
  const onDuplicate = (next: Group): void => {
    setDuplicate({
      diagram: writeDiagram(next),
      savedHours: view.downtimeHours - buildDiagramView(next).downtimeHours,
    });
    change(next);
  };
  const saved = savings(presets.chain).map((hours, at) => [DEVICES[at], formatHours(hours, lang)]);
  const options = Object.fromEntries(DEVICES.map((device) => [device, text(`block.${device}`)]));
  const guess = {
    options,
    outcome: bestDevice(presets.chain, root),
    isOffTrack: !linked.holds(presets.chain),
    reason: text('savings', Object.fromEntries(saved)),
    onGuess: (device: string) =>
      select(presets.chain.members[Object.keys(options).indexOf(device)]?.id ?? ''),
  };
  const dragging = useDragging((draggedId, target) => {
    select(draggedId);
    change(moveBeside(root, draggedId, target.id, target.side));
  });
  // A link brings the reader's own diagram, to which the lesson's question and examples do not apply.
  const isFromLink = linked.phase === 'linked';
  const examples = (
    <Presets
      linked={linked}
      presets={presets}
      label={(name) => text(`preset.${name}`)}
      legend={text('presets')}
    />
  );
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      isCompact
      question={text(isFromLink ? 'question.linked' : preset === 'chain' ? 'question.chain' : 'question')}
      {...(preset === 'chain' ? { guess } : {})}
      onReset={() => setFailure(undefined)}
      more={
        <>
          {!isFromLink && examples}
          <Editor id={id} root={root} selectedId={selectedId} change={change} select={select} />
          {isFromLink && examples}
          <Disclosure title={text('details')}>
            <Findings root={root} view={view} />
          </Disclosure>
        </>
      }
      summary={`${selectionText(lang, root, wanted)} ${summaryText(lang, view)}`.trim()}
    >
      <div class="bb-top">
        <Total view={view} savedHours={duplicate?.diagram === diagram ? duplicate.savedHours : 0} />
        <Actions
          root={root}
          selectedId={selectedId}
          failedIds={failedIds}
          change={onDuplicate}
          fail={(ids) => setFailure({ diagram, ids })}
        />
      </div>
      <div class="bb-diagram">
        <DiagramView
          group={root}
          view={view}
          selectedId={selectedId}
          failedIds={failedIds}
          dragging={dragging}
          select={select}
        />
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(BlockDiagram);
