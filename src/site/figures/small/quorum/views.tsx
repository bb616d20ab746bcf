/** The figures on votes and quorum. Each state is a situation whose result the simulator's quorum rules decide. */
import type { FunctionComponent } from 'preact';
import type { Lang } from '../../../../i18n/language.ts';
import { nodeName } from '../../../../widgets/explorables/cluster/quorum/model.ts';
import { Caption } from '../cluster/Caption.tsx';
import { SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import { HOME, type Outcome, outcomeOf, type Situation } from './outcome.ts';
import { QuorumSketch } from './QuorumSketch.tsx';
import { quorumTexts } from './texts.ts';

type TextKey = Parameters<ReturnType<typeof quorumTexts>>[0];

interface Figure {
  readonly title: TextKey;
  /** Returns the sentence with which each caption starts. */
  readonly result: (outcome: Outcome, lang: Lang) => string;
  readonly showsVotes?: boolean;
  readonly states: readonly (readonly [label: TextKey, detail: TextKey, situation: Situation])[];
}

function whoHasQuorum({ ids, quorate }: Outcome, lang: Lang): string {
  const text = quorumTexts(lang);
  if (quorate.length === 0) return text('quorum.none');
  if (quorate.length === ids.length) return text(ids.length === 2 ? 'quorum.both' : 'quorum.all');
  return text('quorum.some', { nodes: new Intl.ListFormat(lang).format(quorate.map(nodeName)) });
}

function whereShopRuns({ shopOn }: Outcome, lang: Lang): string {
  const text = quorumTexts(lang);
  const [id] = shopOn;
  if (id === undefined) return text('shop.offline');
  if (shopOn.length > 1) return text('shop.twice');
  return text(id === HOME ? 'shop.runs' : 'shop.restarts', { node: nodeName(id) });
}

function viewFor(
  name: string,
  { title, result, showsVotes = true, states }: Figure,
): FunctionComponent<ViewProps> {
  return ({ lang }) => {
    const text = quorumTexts(lang);
    const drawn = states.map(([label, detail, situation]) => {
      const outcome = outcomeOf(situation);
      const { expected, quorum, tallies } = outcome;
      const votes = {
        expected,
        quorum,
        first: tallies.get(1)?.total ?? 0,
        second: tallies.get(2)?.total ?? 0,
      };
      return {
        label: text(label),
        picture: <QuorumSketch lang={lang} situation={situation} outcome={outcome} showsVotes={showsVotes} />,
        caption: <Caption result={result(outcome, lang)} detail={text(detail, votes)} />,
      };
    });
    return <SmallFigure id={`quorum-${name}`} title={text(title)} states={drawn} />;
  };
}

const PAIR: Situation = { votes: [1, 1] };
const TRIO: Situation = { votes: [1, 1, 1] };
const HA_PAIR: Situation = { ...PAIR, hasHa: true };
const DUAL_NODE: Situation = { ...HA_PAIR, qdevice: 'running' };

const FIGURES: Readonly<Record<string, Figure>> = {
  silence: {
    title: 'silence.title',
    result: whereShopRuns,
    showsVotes: false,
    states: [
      ['label.hasFailed', 'silence.failed', { ...PAIR, fault: 'failed' }],
      ['label.cut', 'silence.cut', { ...PAIR, fault: 'cut' }],
    ],
  },
  'two-nodes': {
    title: 'twoNodes.title',
    result: whoHasQuorum,
    states: [
      ['label.connected', 'twoNodes.connected', PAIR],
      ['label.cut', 'twoNodes.cut', { ...PAIR, fault: 'cut' }],
    ],
  },
  'three-nodes': {
    title: 'threeNodes.title',
    result: whoHasQuorum,
    states: [
      ['label.connected', 'threeNodes.connected', TRIO],
      ['label.cutOff', 'threeNodes.cut', { ...TRIO, fault: 'cut' }],
    ],
  },
  'without-qdevice': {
    title: 'withoutQdevice.title',
    result: whereShopRuns,
    states: [
      ['label.running', 'withoutQdevice.running', HA_PAIR],
      ['label.fails', 'withoutQdevice.failed', { ...HA_PAIR, fault: 'failed' }],
    ],
  },
  qdevice: {
    title: 'qdevice.title',
    result: whereShopRuns,
    states: [
      ['label.running', 'qdevice.running', DUAL_NODE],
      ['label.fails', 'qdevice.failed', { ...DUAL_NODE, fault: 'failed' }],
      ['label.cut', 'qdevice.cut', { ...DUAL_NODE, fault: 'cut' }],
      ['label.qdeviceFails', 'qdevice.deviceFailed', { ...DUAL_NODE, qdevice: 'failed' }],
    ],
  },
  shortcuts: {
    title: 'shortcuts.title',
    result: whereShopRuns,
    states: [
      ['label.twoNode', 'shortcuts.twoNode', { ...HA_PAIR, twoNode: true, fault: 'cut' }],
      ['label.extraVote', 'shortcuts.extraVote', { ...HA_PAIR, votes: [2, 1], fault: 'failed' }],
    ],
  },
};

export const VIEWS: Views = Object.fromEntries(
  Object.entries(FIGURES).map(([name, figure]) => [name, viewFor(name, figure)]),
);
