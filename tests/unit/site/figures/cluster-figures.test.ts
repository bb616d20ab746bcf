import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import type { Lang } from '../../../../src/i18n/language.ts';
import { VIEWS as CLUSTER } from '../../../../src/site/figures/small/cluster/views.tsx';
import { VIEWS as DUAL_NODE } from '../../../../src/site/figures/small/dual-node/views.tsx';
import { VIEWS as QUORUM } from '../../../../src/site/figures/small/quorum/views.tsx';
import { viewOf } from '../../../../src/site/figures/small/view.ts';

const VIEWS = { ...CLUSTER, ...QUORUM, ...DUAL_NODE };

const textOf = (html: string) =>
  html
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();

/** Each state's result in bold, its whole caption, and the text in each of its nodes. */
function statesOf(view: string, lang: Lang) {
  const html = render(h(viewOf('figure', VIEWS, view), { lang }));
  return html
    .split('<div class="small-figure-state">')
    .slice(1)
    .map((state) => {
      const [picture = '', caption = ''] = state.split(/<p class="small-figure-caption"[^>]*>/);
      return {
        result: textOf(caption.split('</b>')[0] ?? ''),
        caption: textOf(caption),
        nodes: picture
          .split('<div class="draw-node-head">')
          .slice(1)
          .map((node) => textOf(node.split(/<div class="(?:draw-node |sketch-links)/)[0] ?? '')),
      };
    });
}

const RESULTS: Readonly<Record<string, readonly (readonly [en: string, de: string])[]>> = {
  'one-server': [
    ['is online', 'ist online'],
    ['is offline', 'ist offline'],
  ],
  join: [
    ['only itself', 'nur sich selbst'],
    ['whole cluster', 'ganzen Cluster'],
  ],
  configuration: [
    ['a copy', 'eine Kopie'],
    ['both nodes', 'beiden Nodes'],
    ['is offline', 'ist offline'],
  ],
  silence: [
    ['is offline', 'ist offline'],
    ['running on PMX1', 'läuft auf PMX1'],
  ],
  'two-nodes': [
    ['Both nodes', 'Beide Nodes'],
    ['Neither node', 'Keiner der Nodes'],
  ],
  'three-nodes': [
    ['All nodes', 'Alle Nodes'],
    ['Only PMX2 and PMX3', 'Nur PMX2 und PMX3'],
  ],
  'without-qdevice': [
    ['running on PMX1', 'läuft auf PMX1'],
    ['is offline', 'ist offline'],
  ],
  qdevice: [
    ['running on PMX1', 'läuft auf PMX1'],
    ['restarts on PMX2', 'startet auf PMX2'],
    ['running on PMX1', 'läuft auf PMX1'],
    ['running on PMX1', 'läuft auf PMX1'],
  ],
  shortcuts: [
    ['runs twice', 'läuft doppelt'],
    ['is offline', 'ist offline'],
  ],
  nodes: [
    ['40', '40 %'],
    ['both guests', 'beide Gäste'],
  ],
  pools: [
    ['only on PMX1', 'nur auf PMX1'],
    ['a replica', 'ein Replikat'],
  ],
  networks: [
    ['late', 'zu spät'],
    ['on time', 'pünktlich'],
  ],
};

describe('the cluster, quorum and dual-node figures', () => {
  it.each(Object.keys(VIEWS))('%s states its results in both languages', (view) => {
    for (const [at, lang] of (['en', 'de'] as const).entries()) {
      const states = statesOf(view, lang);
      expect(states.map(({ result }) => result)).toEqual(
        RESULTS[view]?.map((pair) => expect.stringContaining(pair[at] ?? '')),
      );
      expect(states.flatMap(({ caption, nodes }) => [caption, ...nodes]).join()).not.toMatch(
        /[{}]|undefined/,
      );
    }
  });

  it.each([
    ['two-nodes', ['2/2 2/2', '1/2 1/2']],
    ['three-nodes', ['3/3 3/3 3/3', '1/3 2/3 2/3']],
    ['without-qdevice', ['2/2 2/2', '- 1/2']],
    ['qdevice', ['3/3 3/3', '- 2/3', '2/3 1/3', '2/3 2/3']],
    ['shortcuts', ['1/2 1/2', '- 1/3']],
  ])('%s shows the votes that each node reaches', (view, expected) => {
    const votesIn = (node: string) => /(\d) (?:of|von) (\d)/.exec(node)?.slice(1).join('/') ?? '-';
    for (const lang of ['en', 'de'] as const)
      expect(statesOf(view, lang).map(({ nodes }) => nodes.map(votesIn).join(' '))).toEqual(expected);
  });

  it('draws PMX2 the same whether PMX1 has failed or the cable is cut', () => {
    const seen = statesOf('silence', 'en').map(({ nodes }) => nodes[1]);
    expect(seen).toEqual(['PMX2 No answer from PMX1', 'PMX2 No answer from PMX1']);
  });

  it('keeps the shop running on a blocked node without HA', () => {
    expect(statesOf('two-nodes', 'en')[1]?.nodes[0]).toBe('PMX1 blocked VM 100 · Shop 1 of 2 votes');
  });

  it('copies the new user to both nodes', () => {
    const copies = statesOf('configuration', 'en').map(
      ({ nodes }) => nodes.filter((node) => node.includes('anna')).length,
    );
    expect(copies).toEqual([0, 2, 2]);
  });

  it('moves the shop and its RAM to PMX2', () => {
    expect(statesOf('nodes', 'de')[1]?.nodes).toEqual([
      'PMX1 ausgefallen',
      'PMX2 VM 102 · Mail VM 100 · Shop RAM 80 %',
    ]);
  });
});
