/** Renders the block diagram as nested lists of buttons, so that screen readers get its structure. */
import type { Diagram, Redundant } from '#availability/diagram.ts';
import { formatAvailability, formatPercent } from '#availability/notation/percent.ts';
import type { BlockDiagramView } from '#course/models/block-diagram/model.ts';
import { type Group, nameOf } from '#course/models/block-diagram/tree.ts';
import { type Lang, Status, useLang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';
import type { Dragging } from './useDragging.ts';

export interface DiagramViewProps {
  readonly view: BlockDiagramView;
  readonly selectedId: string;
  readonly failedIds: readonly string[];
  readonly dragging: Dragging;
  readonly select: (id: string) => void;
}

export function DiagramView({ group, ...shared }: DiagramViewProps & { readonly group: Group }) {
  return (
    <ol class={`plain-list bb-members bb-${group.kind}`}>
      {group.members.map((member) => (
        <Node key={member.id} {...shared} node={member} axis={group.kind === 'series' ? 'row' : 'column'} />
      ))}
    </ol>
  );
}

/** Describes a redundant group's rule: how many of its members must work, and the common-cause share β. */
function groupRule({ required, beta, members }: Redundant, lang: Lang): string {
  const text = blockDiagramTexts(lang);
  const count = members.length;
  const rule = required === 1 ? text('parallelOf', { count }) : text('kOfN', { required, count });
  return beta === 0 ? rule : `${rule}, ${text('commonCause', { beta: formatPercent(beta, lang) })}`;
}

function Node({
  node,
  axis,
  ...shared
}: DiagramViewProps & { readonly node: Diagram; readonly axis: 'row' | 'column' }) {
  const lang = useLang();
  const { dragging, view } = shared;
  const side = dragging.target?.id === node.id && dragging.draggedId !== node.id ? dragging.target.side : '';
  const handlers = dragging.handlersOf(node.id, axis);
  const value = view.result.nodes[node.id];
  const isFailed = shared.failedIds.includes(node.id);
  const availability = isFailed ? (
    <Status tone="failed">{blockDiagramTexts(lang)('failed')}</Status>
  ) : (
    value && formatAvailability(value.unavailability, lang)
  );
  if (node.kind === 'block')
    return (
      <li class={`bb-node ${side ? `bb-drop-${side}` : ''}`} draggable {...handlers}>
        <button
          type="button"
          class="draw-choice bb-block"
          data-failed={isFailed}
          aria-pressed={shared.selectedId === node.id}
          onClick={() => shared.select(node.id)}
        >
          <span class="bb-name">{node.name}</span> <span class="num bb-a">{availability}</span>
          {view.best?.blockId === node.id ? <BestImprovementBadge /> : null}
        </button>
      </li>
    );
  return (
    <li class={`bb-node bb-group ${side ? `bb-drop-${side}` : ''}`} draggable {...handlers}>
      <button
        type="button"
        class="draw-choice bb-rule"
        aria-pressed={shared.selectedId === node.id}
        onClick={() => shared.select(node.id)}
      >
        <span class="bb-name">
          {node.kind === 'series'
            ? blockDiagramTexts(lang)('seriesOf', { name: nameOf(node) })
            : groupRule(node, lang)}
        </span>{' '}
        <span class="num bb-a">{availability}</span>
      </button>
      <DiagramView {...shared} group={node} />
    </li>
  );
}

function BestImprovementBadge() {
  const lang = useLang();
  return (
    <span class="bb-gain">
      <Status tone="degraded">{blockDiagramTexts(lang)('gain')}</Status>
    </span>
  );
}
