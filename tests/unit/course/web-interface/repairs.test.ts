/** The dialogs that remove a volume and change a node's address. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fillForm, isEnabled } from '#course/web-interface/action.ts';
import { applyNetwork, editInterface } from '#course/web-interface/actions/node/network.ts';
import { removeVolume } from '#course/web-interface/actions/storage/volumes.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { interfacesOf } from '#shell/programs/network/interfaces.ts';
import { clickLines } from '#site/sessions/click-lines.ts';
import { incidentFor } from '../../labs/drills/play.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

describe('Remove under VM Disks', async () => {
  const { start, names } = incidentFor('replication-1');
  const { a, b, vm, storage, volume } = names;
  const diskOn = (node: string) => ({
    resource: `storage/${node}/${storage}`,
    row: `${storage}:vm-${vm}-disk-0`,
  });
  const clicker = await openClicker(start);

  test('refuses the disk of a guest on the same node', () => {
    const { form, isValid } = fillForm(removeVolume, clicker.context(diskOn(a), a), { confirm: vm });
    expect(isValid).toBe(false);
    expect(form.notes[0].text).toContain(`a guest with VMID '${vm}' exists!`);
    const command = { kind: 'command', host: a, text: `zfs destroy -r ${volume}` } as const;
    expect(clickPath([command], clicker.stage.world)).toMatchObject([{ kind: 'shell' }]);
  });

  test('removes a replica once its ID is confirmed, also from another node’s tab', async () => {
    expect(fillForm(removeVolume, clicker.context(diskOn(b), a), { confirm: '1' }).isValid).toBe(false);
    await expectRoundTrip(clicker, {
      action: removeVolume,
      host: b,
      ...diskOn(b),
      values: { confirm: fc.constant(vm) },
    });
    clicker.click({
      host: a,
      ...diskOn(b),
      page: 'vm-disks',
      action: removeVolume.id,
      values: { confirm: vm },
    });
    expect(() => clicker.type(`${b}# zfs list ${volume}`)).toThrow();
    clicker.type(`${a}# zfs list ${volume}`);
  });
});

describe('Network', async () => {
  const clicker = await openClicker({ cluster: 'pair' });
  const place = { host: 'PMX1', resource: 'node/PMX1', page: 'network' } as const;
  const addresses = () =>
    Object.fromEntries(
      interfacesOf(clicker.stage.world, 'PMX1').map(({ name, nic }) => [name, nic?.address]),
    );
  const edit = (cidr: string) =>
    clicker.click({ ...place, row: 'eno3', action: editInterface.id, values: { cidr } });

  test.each(['', '10.10.20.21', '10.10.20.256/24', '10.10.20.21/33', '10.10.20.21/24|e'])(
    'Edit refuses %j',
    (cidr) => {
      expect(fillForm(editInterface, clicker.context({ ...place, row: 'eno3' }), { cidr }).isValid).toBe(
        false,
      );
    },
  );

  test('Edit needs an interface with an address', async () => {
    expect(isEnabled(editInterface, clicker.context(place))).toBe(false);
    expect(isEnabled(editInterface, clicker.context({ ...place, row: 'eno1' }))).toBe(false);
    await expectRoundTrip(clicker, {
      ...place,
      action: editInterface,
      row: 'vmbr0',
      values: { cidr: fc.constant('10.1.2.3/16') },
    });
  });

  test('a guide does not offer Apply Configuration for a file that was edited by hand', () => {
    const command = { kind: 'command', host: 'PMX1', text: 'ifreload -a' } as const;
    expect(clickLines(command, clicker.stage.world, 'en')).toEqual([]);
  });

  test('a sed script that replaces an address is an edit of the interface that has it', () => {
    const recognize = (script: string) =>
      editInterface.recognize?.(
        { host: 'PMX1', words: ['sed', '-i', script, '/etc/network/interfaces'] },
        clicker.stage.world,
      );
    expect(recognize(`s/${addresses().eno3}\\b/10.10.20.22/`)).toMatchObject([
      { row: 'eno3', values: { cidr: '10.10.20.22/24' } },
    ]);
    expect(recognize('s/10.9.9.9/10.10.20.22/')).toBeUndefined();
    expect(recognize('s/eno/ens/')).toBeUndefined();
  });

  test('an edit changes only its own interface, and only once it is applied', () => {
    const before = addresses();
    edit(`${before.eno2}/24`);
    edit('10.10.20.21/24');
    expect(addresses()).toEqual(before);
    clicker.click({ ...place, action: applyNetwork.id });
    expect(addresses()).toEqual({ ...before, eno3: '10.10.20.21' });
  });
});
