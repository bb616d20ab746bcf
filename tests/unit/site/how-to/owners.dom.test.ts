/** In the real guides, no command keeps a name that was entered for another node, guest, pool or disk. */
import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { fillCommand } from '#course/how-to/fill-command.ts';
import type { FormSetup } from '#site/how-to/entries/fields.ts';
import { NameForm } from '#site/how-to/entries/form.ts';
import { GUIDES_FOLDER, loadGuide } from '#site/how-to/files.ts';
import { setupOfGuide } from '#site/how-to/setup.ts';

const setups = new Map<string, FormSetup>();

function open(id: string): NameForm {
  const setup = setups.get(id) ?? setupOfGuide(id, loadGuide(id), 'en');
  setups.set(id, setup);
  return new NameForm(setup, `/how-to/${id}/`);
}

function type(form: NameForm, names: Record<string, string>): NameForm {
  for (const [name, text] of Object.entries(names)) {
    for (const length of [0, text.length - 1, text.length]) form.enter(name, text.slice(0, length));
    form.answer();
  }
  return form;
}

const outdated = (form: NameForm) => Object.keys(form.setup.rules).filter((name) => form.isOutdated(name));

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

describe('a disk’s id and its device name', () => {
  const OFFLINE = 'zpool offline {pool} {old}';
  const corrected = (names: Record<string, string> = { oldDevice: 'sdf', old: 'ata-WD-7' }) =>
    type(type(open('replace-data-disk'), { pool: 'lake', ...names }), { oldDevice: 'sdg' });

  it.each([
    { oldDevice: 'sdf', old: 'ata-WD-7' },
    { old: 'ata-WD-7', oldDevice: 'sdf' },
  ])('part when one of %j is corrected, also after a reload', (names) => {
    for (const form of [corrected(names), open('replace-data-disk')]) {
      expect(fillCommand(OFFLINE, form)).toBe('zpool offline lake {OLD}');
      expect(form.readings.get('old')).toEqual({ problem: 'outdated', former: 'sdf', other: 'oldDevice' });
      expect(form.view.values.old).toBe('ata-WD-7');
    }
  });

  it('count again once the other is corrected, until the next change', () => {
    const form = type(corrected(), { old: 'ata-WD-8' });
    expect([outdated(form), fillCommand(OFFLINE, form)]).toEqual([[], 'zpool offline lake ata-WD-8']);
    expect(outdated(type(form, { old: 'ata-WD-9' }))).toEqual(['oldDevice']);
  });

  it('count again once the other is confirmed', () => {
    corrected().confirm('old');
    expect(fillCommand(OFFLINE, open('replace-data-disk'))).toBe('zpool offline lake ata-WD-7');
  });

  it('count again once the change is taken back', () => {
    expect(outdated(type(corrected(), { oldDevice: 'sdf' }))).toEqual([]);
  });

  it('stay together when one is only spelled differently', () => {
    const form = type(open('replace-data-disk'), { oldDevice: 'sdf', old: 'ata-WD-7' });
    expect(outdated(type(form, { old: '/dev/disk/by-id/ata-WD-7' }))).toEqual([]);
  });

  it('belong to the node that another guide names first, and not to its next one', () => {
    type(open('replace-data-disk'), { oldDevice: 'sdf', old: 'ata-WD-7' });
    type(open('grow-pool'), { node: 'elm' });
    expect(outdated(open('replace-data-disk'))).toEqual([]);
    type(open('grow-pool'), { node: 'oak' });
    expect(outdated(open('replace-data-disk'))).toEqual(['old', 'oldDevice']);
  });
});

it('questions the failed node’s address when another guide names another node', () => {
  type(open('node-down'), { address: '10.4.0.7' });
  type(type(open('after-failover'), { failed: 'elm' }), { failed: 'oak' });
  expect(outdated(open('node-down'))).toEqual(['address']);
});

it('does not offer the last guest’s disk for the next one', () => {
  const form = type(open('start-from-replica'), { guest: '300', spare: 'scsi2' });
  form.repeatFor('guest');
  expect(type(form, { guest: '301' }).valueFor('spare')).toBeUndefined();
});

it('names only owners that exist', () => {
  const forms = globSync('*/exercise.yaml', { cwd: GUIDES_FOLDER }).map((file) => open(dirname(file)));
  const shared = forms.flatMap(({ setup }) => Object.values(setup.sharedKeys));
  for (const { setup } of forms)
    for (const { belongsTo = [] } of Object.values(setup.rules))
      expect([...Object.keys(setup.rules), ...shared], setup.id).toEqual(
        expect.arrayContaining([...belongsTo]),
      );
});

it.each<[string, string, Record<string, string>, (form: NameForm) => void]>([
  ['Start again', 'unlock-guest', { guest: '300', snapshot: 'monday' }, (form) => form.startAgain()],
  [
    'the next guest',
    'unlock-guest',
    { guest: '300', snapshot: 'monday' },
    (form) => form.repeatFor('guest', ['snapshot']),
  ],
  ['the next node', 'update-node', { node: 'elm', ct: '300' }, (form) => form.startOver({ node: 'oak' })],
  ['clearing the plan', 'build-cluster', { first: 'elm', dns: '10.4.0.1' }, (form) => form.clearNames()],
])('%s can be undone after a second click and a reload', (_, id, names, erase) => {
  const form = type(open(id), names);
  erase(form);
  erase(form);
  expect(open(id).view.values).not.toMatchObject(names);
  open(id).undo();
  const restored = open(id);
  expect([restored.view.values, restored.erasure, outdated(restored)]).toEqual([names, undefined, []]);
});
