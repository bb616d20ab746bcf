import { describe, expect, it } from 'vitest';
import { webInterfaceOf } from './browser.ts';

/** A pair with two VMs, one of them with tags and in a pool. */
function tagged(scenario: 'pair' | 'pair-7.3' = 'pair') {
  const browser = webInterfaceOf(scenario);
  browser.run('PMX1', 'qm create 100 --name web1 --tags "prod;web"');
  browser.run('PMX1', 'qm create 102');
  browser.run('PMX1', 'echo "pool:shop::100:local:" >> /etc/pve/user.cfg');
  const tree = (view: 'server' | 'folder' | 'storage' | 'pool' | 'tag') =>
    browser
      .look({ view })
      .items.slice(1)
      .map(({ label, level }) => `${'  '.repeat(level - 2)}${label}`);
  return { ...browser, tree };
}

describe('the resource tree', () => {
  it('has a folder for each type in Folder View, in the order of their ids', () => {
    expect(tagged().tree('folder')).toEqual([
      'Nodes',
      '  PMX1',
      '  PMX2',
      'Resource Pool',
      '  shop',
      'Virtual Machine',
      '  100 (web1)',
      '  102 (VM 102)',
      'Storage',
      '  local (PMX1)',
      '  local (PMX2)',
    ]);
  });

  it('has guests below their pools, and the others beside them', () => {
    expect(tagged().tree('pool')).toEqual(['shop', '  100 (web1)', '102 (VM 102)']);
  });

  it('has a guest below each of its tags', () => {
    const { tree, look } = tagged();
    expect(tree('tag')).toEqual(['prod', '  100 (web1)', 'web', '  100 (web1)', '102 (VM 102)']);
    const { items, panel } = look({ view: 'tag', resource: 'qemu/100' });
    expect(new Set(items.map(({ id }) => id)).size).toBe(items.length);
    expect(panel.title).toMatch(/^Virtual Machine 100/);
  });

  it('has the views of its release', () => {
    expect(tagged().look().views).toEqual(['server', 'folder', 'pool', 'tag']);
    const old = tagged('pair-7.3');
    expect(old.look().views).toEqual(['server', 'folder', 'storage', 'pool']);
    expect(old.tree('storage')).toEqual(['PMX1', '  local (PMX1)', 'PMX2', '  local (PMX2)']);
    expect(old.look({ view: 'tag' }).view).toBe('server');
  });

  it('lists the contents of a folder or pool', () => {
    const { rows, look } = tagged();
    const place = { view: 'folder', resource: 'type/qemu' } as const;
    expect(look(place).panel.title).toBe('Virtual Machine');
    expect(rows('Search', place)?.map(([, name]) => name)).toEqual(['100 (web1)', '102 (VM 102)']);
    expect(rows('Members', { resource: '/pool/shop', page: 'members' })?.map(([type]) => type)).toEqual([
      'qemu',
      'storage',
      'storage',
    ]);
  });
});
