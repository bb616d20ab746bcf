/** The matrix plays what follows a guide: reboots, and the return of the machines that it has left off. */
import { describe, expect, it } from 'vitest';
import { secondsSinceSync } from '#course/exercise/facts/cluster.ts';
import { beginJourney, runMistaken, variantsOf } from '#course/how-to/run-variant.ts';
import { guestConfig } from '#simulator/guests/config.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import { loadGuide, runContext } from '#site/how-to/files.ts';
import { endStateOf } from '#tools/exercise/end-state.ts';
import { playMatrix, playVariant } from '#tools/exercise/matrix.ts';
import { guideWith } from '../course/how-to/sample-guide.ts';

const worldAfter = (id: string, setup: string) =>
  beginJourney(guideWith('tag'), { id, setup }, runContext()).start;

it.each(runContext().matrix)('$id has a guest that starts at boot and has unreplicated writes', ({ id }) => {
  const world = worldAfter(id, '');
  expect(guestConfig(world, 'PMX1', id === 'container' ? 'lxc' : 'qemu', '150')?.onboot).toBe('1');
  expect(resourcesOf(world, 'PMX1').filter(({ sid }) => sid.endsWith(':150'))).toEqual([]);
  for (const job of ['100-0', '150-0']) expect(secondsSinceSync(world, 'PMX1', job)).toBeGreaterThan(10);
});

describe('an end state', () => {
  const stateAfter = (script: string) => endStateOf(worldAfter('pair-qdevice', `${script}\n@ advance 1m`));

  it('does not depend on the time, or on commands that only read', () => {
    expect(stateAfter('PMX1# pvecm status\n@ advance 20m')).toBe(stateAfter(''));
  });

  it.each([
    'zeuge# systemctl disable corosync-qnetd',
    'PMX1# qm set 150 --onboot 0',
    'PMX1# ha-manager crm-command node-maintenance enable PMX2',
    'PMX2# echo 192.0.2.99 other >> /etc/hosts',
    'PMX2# zfs rename tank/vm-150-disk-0 tank/old',
    '@ fault unplug PMX2 eno3',
  ])('differs after %s', (script) => {
    expect(stateAfter(script)).not.toBe(stateAfter(''));
  });
});

const OVERRIDE =
  '@ fault power-off PMX2\nPMX1# systemctl stop pve-ha-lrm\n@ advance 5m\nPMX1# pvecm expected 1';

describe('the day after', () => {
  const play = (id: string, setup: string, ...parts: string[]) =>
    playVariant({ ...guideWith('tag', ...parts), variants: [{ id, setup: `${setup}\n@ advance 3m` }] }, id);

  it.each(['pair-qdevice', 'pair', 'trio-two-replicas'])('does no harm to the healthy cluster %s', (id) => {
    expect(play(id, '')).toMatchObject({ problems: [], warned: undefined });
  });

  it.each([
    ['pair', OVERRIDE, 'degraded-reboot:no-quorum'],
    ['pair-qdevice', 'zeuge# systemctl disable corosync-qnetd', 'reboot:fewer-votes'],
    ['no-ha', 'PMX1# systemctl mask pve-guests', 'reboot:stays-down'],
    [
      'pair-qdevice',
      'PMX1# pvesh set /cluster/options --ha shutdown_policy=failover\nPMX1# systemctl mask corosync',
      'reboot:data-loss',
    ],
    [
      'pair-qdevice',
      'PMX1# ha-manager migrate vm:100 PMX2\n@ advance 2m\n@ fault power-off PMX2\n@ advance 3m',
      'return:overwritten',
    ],
    [
      'pair-qdevice',
      '@ fault power-off PMX2\n@ advance 3m\nPMX1# pvecm delnode PMX2\n@ advance 10s\nPMX1# pvecm qdevice remove',
      'removed:ran-twice',
    ],
  ])('on %s after "%s" finds %s', (id, setup, harm) => {
    expect(play(id, setup).problems).toContainEqual(expect.stringContaining(`The day after (${harm})`));
  });

  it('accepts a harm only if the reader has passed a warning of exactly that case', () => {
    const warning = (of: string) => `<Warning of="${of}">Do not reboot.</Warning>`;
    expect(play('pair', OVERRIDE, warning('degraded-reboot:no-quorum'))).toMatchObject({
      problems: [],
      warned: ['degraded-reboot:no-quorum'],
    });
    expect(play('pair', OVERRIDE, warning('return:no-quorum')).problems).toHaveLength(1);
    const hidden = `<If is="container">\n\n${warning('degraded-reboot:no-quorum')}\n\n</If>`;
    expect(play('pair', OVERRIDE, hidden).problems).toHaveLength(1);
  });

  it('reports a warning of a harm that no run shows', () => {
    expect(playMatrix(guideWith('tag', '<Warning of="reboot:ran-twice">Beware.</Warning>')).problems).toEqual(
      ["Line 3: no variant shows 'reboot:ran-twice' on the day after."],
    );
  });
});

it.each(['update-node', 'add-node'])('%s types the same commands after each skipped answer', (slug) => {
  const guide = loadGuide(slug);
  const recorder = (typed: string[]) => ({
    onCommand: (_, { host, text }) => {
      typed.push(`${host}# ${text}`);
      return () => {};
    },
  });
  const variant = variantsOf(guide, runContext().matrix).find(({ id }) => id === 'pair-qdevice');
  const right: string[] = [];
  const { answers, decisive } = playVariant(guide, 'pair-qdevice', recorder(right));
  const wrong = guide.questions
    .filter(({ id }) => id in answers && id !== 'type')
    .flatMap(({ id, options }) => options.filter((one) => one.id !== answers[id]).map((one) => [id, one.id]));
  const skipped = wrong.filter(([id, option]) => !decisive.has(`${id}=${option}`));
  expect(skipped.length).toBeGreaterThan(0);
  expect(skipped.length).toBeLessThan(wrong.length);
  for (const [id, option] of skipped) {
    const typed: string[] = [];
    const context = { ...runContext(), ...recorder(typed) };
    runMistaken(guide, { ...variant, mistakes: { [id]: option } }, context);
    expect(typed).toEqual(right);
  }
});
