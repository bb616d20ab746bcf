/**
 * The live picture of a cluster, with downtime and data loss counters and a status sentence. Fills its parent, which
 * must have a height.
 */
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { clockText, spanText } from '#i18n/duration.ts';
import { useLang } from '../../ui/frame/lang.ts';
import './cluster.css';
import './guests.css';
import { announced } from '../../ui/announce/announced.ts';
import { Links } from './Links.tsx';
import { NodeBox } from './NodeBox.tsx';
import type { Controls } from './Part.tsx';
import { PictureFrame, type PictureProps } from './PictureFrame.tsx';
import { useGuestMoves } from './useGuestMoves.ts';
import { type ClusterSource, useClusterPicture } from './usePicture.ts';
import type { ClusterView, Counter, NodeItem, Summary } from './view.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;

function Figure({ id, label, ms, tone, around }: Counter) {
  const isSeconds = around && ms < MINUTE_MS;
  return (
    <p class="pic-counter" data-counter={id} data-tone={tone}>
      <span>{label}</span> {around?.[0]}
      <b>{isSeconds ? ms / 1000 : clockText(ms).replace(/^0/, '')}</b>{' '}
      {isSeconds ? 's' : ms < HOUR_MS ? 'min' : 'h'}
      {around?.[1]}
    </p>
  );
}

/** The downtime and the data loss, once the outage is over and they no longer grow. */
function finalCounters({ counters }: Summary): readonly Counter[] {
  const isOver = counters.some(
    ({ id, ms, untilAtMs }) => id === 'downtime' && ms > 0 && untilAtMs !== undefined,
  );
  return isOver ? counters.filter(({ id }) => id === 'downtime' || id === 'lost') : [];
}

function Readout({ summary, description }: Pick<Props, 'description'> & { readonly summary: Summary }) {
  const lang = useLang();
  // Announce a sentence when it is new, not each time its countdown ticks.
  const announcement = useMemo(() => summary.text, [summary.key]);
  return (
    <div class="pic-readout">
      {description || summary.counters.map((counter) => <Figure key={counter.id} {...counter} />)}
      {description ? null : (
        <p class="pic-sentence" aria-hidden="true">
          {summary.text}
        </p>
      )}
      <div class="sr-only" {...announced}>
        <p>{announcement}</p>
        {finalCounters(summary).map(({ id, label, ms }) => (
          <p key={id}>{`${label}: ${spanText(ms, lang)}`}</p>
        ))}
      </div>
    </div>
  );
}

interface DiagramProps extends Pick<Props, 'belowGuests'> {
  readonly view: ClusterView;
  readonly controls: Controls;
}

function Diagram({ view, controls, belowGuests }: DiagramProps) {
  const { nodes } = view;
  const diagram = useGuestMoves(nodes);
  return (
    <div class="pic-scroll" tabIndex={controls.canFault ? undefined : 0}>
      <div ref={diagram} class="pic-diagram" data-nodes={nodes.length}>
        {nodes.map((node) => (
          <NodeBox key={node.key} controls={controls} node={node}>
            {belowGuests?.(node)}
          </NodeBox>
        ))}
        <Links controls={controls} view={view} />
      </div>
    </div>
  );
}

/** The numbers from which the style sheet works out how large the drawing can be. */
const countsOf = ({ nodes, networks, witnesses }: ClusterView) => ({
  '--nodes': nodes.length,
  '--guests': Math.max(1, ...nodes.map(({ guests }) => guests.length)),
  '--links': networks.length + witnesses.length,
});

interface Props extends PictureProps, ClusterSource {
  /**
   * A text description to show instead of the counters and the status sentence. The caller loads it, so that other
   * pages stay small.
   */
  readonly description?: ComponentChildren;
  /** Draws something more in each node. */
  readonly belowGuests?: ((node: NodeItem) => ComponentChildren) | undefined;
}

export function ClusterPicture(props: Props) {
  const { canFault = true, conceal = false, description, belowGuests } = props;
  const picture = useClusterPicture(props);
  return (
    <PictureFrame kind="cluster" canFault={canFault} picture={picture}>
      {(view, controls) => (
        <div class="pic-cluster" style={countsOf(view)}>
          <Diagram view={view} controls={controls} belowGuests={belowGuests} />
          {view.summary && !conceal ? (
            <Readout summary={view.summary} description={description} />
          ) : (
            <p class="pic-readout pic-concealed">{controls.text('concealed')}</p>
          )}
        </div>
      )}
    </PictureFrame>
  );
}
