import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { fillDialog } from '../../../../src/site/figures/small/ha/dialogs.ts';
import { HA_RUNS, RESOURCE_DIALOG } from '../../../../src/site/figures/small/ha/runs.ts';
import { VIEWS } from '../../../../src/site/figures/small/ha/views.tsx';
import { renderedStates } from './rendered-states.tsx';

const WORDS = {
  en: {
    resource: ['Datacenter › HA', 'Add: Resource: Container/Virtual Machine'],
    state: 'Request State: started',
    rule: ['Datacenter › HA › Affinity Rules', 'Add: HA Node Affinity'],
    grid: 'Node Priority PMX1 2 PMX2 1',
    restart: 'Restart',
    migration: 'Live migration',
  },
  de: {
    resource: ['Rechenzentrum › HA', 'Hinzufügen: Ressource: Container/Virtuelle Maschine'],
    state: 'Angeforderter Status: started',
    rule: ['Rechenzentrum › HA › Affinitätsregeln', 'Hinzufügen: HA Knoten-Affinität'],
    grid: 'Knoten Priorität PMX1 2 PMX2 1',
    restart: 'Neustart',
    migration: 'Live-Migration',
  },
};

type State = ReturnType<typeof renderedStates>[number];

/** The node on which the shop is online, and the label of the arrow that brought it there. */
const effectOf = ({ parts }: State) => [
  parts('.draw-node:has(.draw-guest[data-tone="healthy"]) .draw-node-head > b')[0],
  parts('.sketch-link:not([data-hidden="true"])')[0],
];

describe.each(LANGUAGES)('the HA figures in %s', (lang) => {
  const words = WORDS[lang];

  it('restart the shop only if it is an HA resource', () => {
    const states = renderedStates(VIEWS, 'resource', lang);
    expect(states.map(effectOf)).toEqual([
      [undefined, undefined],
      ['PMX2', words.restart],
    ]);
    expect(states[1]?.result).toContain('4 min');
    expect(states[1]?.parts('.ha-path, .ha-title')).toEqual(words.resource);
    expect(states[1]?.parts('.ha-field')).toEqual(['VM: 100 (shop)', 'Failback:', words.state]);
  });

  it('migrate the shop back to the preferred node', () => {
    const states = renderedStates(VIEWS, 'rule', lang);
    expect(states.map(effectOf)).toEqual([
      ['PMX1', undefined],
      ['PMX2', words.restart],
      ['PMX1', words.migration],
    ]);
    expect(states[0]?.parts('.ha-path, .ha-title, .ha-grid')).toEqual([...words.rule, words.grid]);
  });

  it('migrate the shop away for maintenance and back', () => {
    const states = renderedStates(VIEWS, 'maintenance', lang);
    expect(states.map(effectOf)).toEqual([
      ['PMX1', undefined],
      ['PMX2', words.migration],
      ['PMX1', words.migration],
    ]);
    expect(states.map(({ parts }) => parts('.draw-node[data-tone="degraded"]').length)).toEqual([0, 1, 0]);
    expect(states[1]?.parts('samp')[0]).toBe(
      'root@PMX1:~# ha-manager crm-command node-maintenance enable PMX1',
    );
  });
});

it('refuses to show a dialog that the web interface would not submit', () => {
  const spec = { ...RESOURCE_DIALOG, values: { guest: '999' } };
  expect(() => fillDialog(HA_RUNS.resource.world, spec, 'en')).toThrow('Cannot submit the dialog "ha.add".');
});
