/** Builds the text description that accompanies the cluster picture. Loaded when the description is opened. */
import { type Fact, factsOf } from '#course/models/faults/facts.ts';
import { findPart, isHostUnit, type Rack } from '#course/models/faults/parts.ts';
import { rackOf } from '#course/models/faults/rack.ts';
import { isBroken } from '#course/models/faults/replication-state.ts';
import { clockText, spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import type { Forecast } from '#shell/forecast.ts';
import type { World } from '#simulator/cluster.ts';
import { obstacleText, type StoryFormatOptions } from '#simulator/story/format.ts';
import { guestLabel } from '#simulator/story/outages.ts';
import { workbenchTexts } from '../../texts.ts';
import type { Item, NodeItem } from '../view.ts';
import { clusterView } from './cluster.ts';
import { describeFacts, type FactSentence } from './fact-sentences.ts';

export interface ClusterDescription {
  /** Sentences about the current state, and the forecast for guests that are down. */
  readonly sentences: readonly FactSentence[];
  /** VMIDs of the guests that are down. */
  readonly downGuests: readonly string[];
  /** Each host and network, with the state of everything in it. */
  readonly parts: readonly { readonly name: string; readonly states: readonly string[] }[];
}

const isAboutOutage = (fact: Fact) => 'guest' in fact || 'obstacle' in fact;

/** Describes the jobs that work. The others have a fact. */
function replicationSentences(rack: Rack, lang: Lang): readonly FactSentence[] {
  const text = workbenchTexts(lang);
  return rack
    .filter(isHostUnit)
    .flatMap(({ copies }) => copies)
    .flatMap(({ guest, to: host, state, ageMs, isLeft }): FactSentence[] => {
      if (isLeft || isBroken(state) || state === 'disabled' || state === 'removing') return [];
      const key = `replication ${guest} ${host}`;
      if (ageMs !== undefined)
        return [
          {
            key,
            tone: 'healthy',
            text: text('lastReplication', { guest, host, age: spanText(ageMs, lang) }),
          },
        ];
      return [{ key, tone: 'unknown', text: text('firstReplication', { guest, host }) }];
    });
}

export function describeCluster(world: World, lang: Lang, forecast?: Forecast): ClusterDescription {
  const rack = rackOf(world);
  const facts = factsOf(world, rack, forecast);
  const outagesFirst = facts.toSorted((a, b) => Number(isAboutOutage(b)) - Number(isAboutOutage(a)));
  const formatOptions: StoryFormatOptions = {
    lang,
    clock: clockText,
    guest: (vmid) => guestLabel(world, vmid),
  };
  const { nodes, witnesses, networks } = clusterView(world, lang);
  const describePart = ({ name, status, key }: Item, inside: readonly Item[] = []) => {
    const failureModes = findPart(rack, key)?.harms ?? [];
    const stoppedServices = failureModes.filter(
      ({ kind, isDone: isInEffect }) => kind === 'service' && isInEffect,
    );
    return {
      name,
      states: [
        status,
        ...stoppedServices.map(({ name: unit }) => workbenchTexts(lang)('serviceStopped', { unit })),
        ...inside.map((item) => `${item.name.replace(`${name}, `, '')}: ${item.status}`),
      ],
    };
  };
  const contents = ({ guests, storage }: NodeItem) => [
    ...guests,
    ...storage.flatMap(({ pool, disks }) => (pool ? [pool, ...disks] : disks)),
  ];
  return {
    sentences: [
      ...describeFacts(world, outagesFirst, lang, (obstacle) => obstacleText(obstacle, formatOptions)),
      ...replicationSentences(rack, lang),
    ],
    downGuests: facts.flatMap((fact) => (fact.code === 'away' ? [fact.outage.vmid] : [])),
    parts: [
      ...nodes.map((node) => describePart(node, contents(node))),
      ...witnesses.map((witness) => describePart(witness)),
      ...networks.map((network) => describePart(network, network.cables)),
    ],
  };
}
