import { describe, expect, it } from 'vitest';
import { infeasibleRules } from '#simulator/ha/rules/check.ts';
import { compileRules } from '#simulator/ha/rules/compile.ts';
import { groupRules, withGroupFailback } from '#simulator/ha/rules/groups.ts';
import { readGroups, readRules } from '#simulator/ha/rules/parse.ts';
import { isVersionAtLeast } from '#simulator/os/version-order.ts';

const NODES = ['pve1', 'pve2', 'pve3'];

function affinity(id: string, kind: 'positive' | 'negative', ...resources: string[]): string {
  return `resource-affinity: ${id}\n\tresources ${resources.join(',')}\n\taffinity ${kind}\n\n`;
}

function pin(id: string, nodes: string, ...resources: string[]): string {
  return `node-affinity: ${id}\n\tresources ${resources.join(',')}\n\tnodes ${nodes}\n\n`;
}

function reasons(text: string): (readonly [string, string])[] {
  return infeasibleRules(readRules(text), NODES).map(({ rule, reason }) => [rule, reason] as const);
}

describe('rules.cfg', () => {
  it('is read with priorities, flags and comments', () => {
    const text =
      'node-affinity: a\n\tcomment near the switch\n\tdisable\n\tnodes pve1:2,pve2\n\tresources vm:101,ct:100\n\tstrict 1\n';
    expect(readRules(text)).toEqual([
      {
        type: 'node-affinity',
        id: 'a',
        comment: 'near the switch',
        isDisabled: true,
        nodes: { pve1: 2, pve2: 0 },
        resources: ['ct:100', 'vm:101'],
        isStrict: true,
      },
    ]);
  });

  it('is read past a section of an unknown type', () => {
    expect(readRules(`moon-affinity: x\n\tnodes pve1\n\n${pin('a', 'pve1', 'vm:1')}`)).toHaveLength(1);
    expect(readRules('rubbish\n\tnodes pve1\n')).toEqual([]);
  });
});

describe('a rule is infeasible', () => {
  it('if it keeps more services apart than there are nodes', () => {
    const text = affinity('apart', 'negative', 'vm:1', 'vm:2', 'vm:3', 'vm:4');
    expect(reasons(text)).toEqual([['apart', 'rule defines more resources than available nodes']]);
  });

  it('if it sets a resource affinity for a single service', () => {
    const reason = 'rule is ineffective as there are less than two resources';
    expect(reasons(affinity('lonely', 'positive', 'vm:1'))).toEqual([['lonely', reason]]);
  });

  it('if it shares a service with another node affinity rule, as is that rule', () => {
    const reason = "resource 'vm:1' is already used in another node affinity rule";
    const text = pin('b', 'pve1', 'vm:1') + pin('a', 'pve2', 'vm:1', 'vm:2');
    expect(reasons(text)).toEqual([
      ['a', reason],
      ['b', reason],
    ]);
  });

  it('if another rule sets the opposite affinity for the same services', () => {
    const text = affinity('t', 'positive', 'vm:1', 'vm:2') + affinity('a', 'negative', 'vm:1', 'vm:2');
    expect(reasons(text).map(([rule]) => rule)).toEqual(['a', 't']);
  });
});

describe('compiled rules', () => {
  it('merge positive affinity sets that share a service, and apply node affinity to the whole set', () => {
    const text =
      affinity('x', 'positive', 'vm:1', 'vm:2') +
      affinity('y', 'positive', 'vm:2', 'vm:3') +
      pin('p', 'pve2', 'vm:3');
    const { compiled } = compileRules(readRules(text), NODES);
    expect(compiled.together['vm:1']).toEqual(['vm:2', 'vm:3']);
    expect(compiled.nodeAffinity['vm:1']).toEqual({ nodes: { pve2: 0 }, isStrict: false });
  });

  it('extend negative affinity to a whole positive affinity set, but not transitively', () => {
    const text =
      affinity('a', 'positive', 'vm:1', 'vm:2') +
      affinity('b', 'positive', 'vm:3', 'vm:4') +
      affinity('n', 'negative', 'vm:1', 'vm:3');
    const { apart } = compileRules(readRules(text), NODES).compiled;
    expect(apart['vm:1']).toEqual(['vm:3', 'vm:4']);
    expect(apart['vm:2']).toEqual(['vm:3']);
    expect(apart['vm:4']).toEqual(['vm:1']);
  });

  it('ignore a disabled rule without reporting it', () => {
    const text = affinity('lonely', 'positive', 'vm:1').replace('\taffinity', '\tdisable 1\n\taffinity');
    expect(compileRules(readRules(text), NODES).dropped).toEqual([]);
  });
});

describe('groups', () => {
  const groups = readGroups('group: g\n\tnodes pve1:2,pve2\n\trestricted 1\n\tnofailback 1\n');
  const config = { node: 'pve1', state: 'started', failback: true, max_restart: 1, max_relocate: 1 } as const;

  it('are converted to rules for their services', () => {
    const configs = { 'vm:1': { ...config, group: 'g' }, 'vm:2': config };
    expect(groupRules(groups, configs)).toMatchObject([
      { id: 'ha-group-g', resources: ['vm:1'], nodes: { pve1: 2, pve2: 0 }, isStrict: true },
    ]);
    expect(withGroupFailback(groups, configs)['vm:1']?.failback).toBe(false);
    expect(withGroupFailback(groups, configs)['vm:2']?.failback).toBe(true);
  });
});

describe('versions', () => {
  it('sort pre-releases before their release', () => {
    expect(isVersionAtLeast('9.0.0~16', '9.0.0~16')).toBe(true);
    expect(isVersionAtLeast('9.0.0~2', '9.0.0~16')).toBe(false);
    expect(isVersionAtLeast('9.0.0', '9.0.0~16')).toBe(true);
    expect(isVersionAtLeast('8.4.14', '9.0.0~16')).toBe(false);
    expect(isVersionAtLeast('10.0', '9.4.1')).toBe(true);
  });
});
