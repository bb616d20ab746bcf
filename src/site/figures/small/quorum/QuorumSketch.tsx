/** Draws a situation: the nodes with the votes that each reaches, the shop, and the QDevice if there is one. */
import type { Tally } from '../../../../simulator/quorum/steady-state.ts';
import { nodeName } from '../../../../widgets/explorables/cluster/quorum/model.ts';
import { CountMeter } from '../../../../widgets/ui/drawings/Meter.tsx';
import { StatusIcon } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { ClusterSketch, SketchDisk, type SketchNode, shopGuest } from '../cluster/ClusterSketch.tsx';
import { clusterTexts } from '../cluster/texts.ts';
import type { ViewProps } from '../view.ts';
import { HOME, type Outcome, type Situation } from './outcome.ts';
import './quorum-figure.css';
import { quorumTexts } from './texts.ts';

interface Props extends ViewProps {
  readonly situation: Situation;
  readonly outcome: Outcome;
  /** Without votes, a node shows only that it gets no answer. */
  readonly showsVotes: boolean;
}

function Votes({ lang, tally }: ViewProps & { readonly tally: Tally }) {
  const { total, expected, quorum, fromDevice } = tally;
  return (
    <p class="quorum-votes">
      <CountMeter count={total} total={expected} needed={quorum} fromDevice={fromDevice} />
      <span>{quorumTexts(lang)('node.votes', { total, expected })}</span>
    </p>
  );
}

function nodeOf(id: number, { lang, situation, outcome, showsVotes }: Props): SketchNode {
  const text = quorumTexts(lang);
  const { shopOn, tallies } = outcome;
  const tally = tallies.get(id);
  const hasShop = shopOn.includes(id) || (id === HOME && shopOn.length === 0);
  const shop = shopGuest(lang, shopOn.includes(id));
  const node: SketchNode = {
    name: nodeName(id),
    power: tally ? 'on' : 'failed',
    guests: hasShop ? [shopOn.length > 1 ? { ...shop, tone: 'degraded' } : shop] : [],
  };
  if (!showsVotes) {
    const missesHome = tally !== undefined && !tally.members.includes(HOME);
    const notice = (
      <p class="draw-panel quorum-notice" data-tone="degraded">
        <StatusIcon /> {text('node.noAnswer')}
      </p>
    );
    return { ...node, content: missesHome && notice };
  }
  const isReplica = id !== HOME && !shopOn.includes(id);
  return {
    ...node,
    status: tally && {
      tone: tally.isQuorate ? 'healthy' : 'blocked',
      text: text(tally.isQuorate ? 'node.quorate' : 'node.blocked'),
    },
    content: (
      <>
        {tally ? (
          <Votes lang={lang} tally={tally} />
        ) : (
          <p class="quorum-votes">{text.plural('node.missing', situation.votes[id - 1] ?? 0)}</p>
        )}
        {situation.hasHa && (
          <SketchDisk kind={isReplica ? 'copy' : 'data'}>
            {clusterTexts(lang)(isReplica ? 'sketch.replica' : 'sketch.disk')}
          </SketchDisk>
        )}
      </>
    ),
  };
}

export function QuorumSketch(props: Props) {
  const { lang, situation, outcome } = props;
  const text = quorumTexts(lang);
  const votesFor = outcome.chosen.map(nodeName);
  const qdevice = situation.qdevice && {
    hasFailed: situation.qdevice === 'failed',
    votesFor,
    note: text(votesFor.length > 1 ? 'qdevice.votesForBoth' : 'qdevice.votesFor', { node: votesFor.join() }),
  };
  return (
    <ClusterSketch
      lang={lang}
      nodes={outcome.ids.map((id) => nodeOf(id, props))}
      links={[{ label: 'Corosync', isCut: situation.fault === 'cut' }]}
      qdevice={qdevice}
    />
  );
}
