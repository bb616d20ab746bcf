/** The run that a workbench page opens: its own saved one, or the pool of a ZFS widget's link. */
import { afterEach, expect, it } from 'vitest';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import RemoveCheck from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import FillLevel from '#widgets/explorables/zfs/fill-level/FillLevel.tsx';
import { savedFields, workId } from '#widgets/ui/frame/saved-part.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import FreeWorkbench from '#widgets/workbench/FreeWorkbench.tsx';
import { named, stubProperty } from '../../../support/dom.ts';
import { unfold } from '../../explorables/widget-page.ts';
import {
  closePage,
  enter,
  find,
  findAll,
  newName,
  openPage,
  textsOf,
  until,
  untilText,
  waitAndPress,
} from '../page.tsx';

afterEach(closePage);

async function openAt(path: string, name: string, hash = ''): Promise<void> {
  closePage();
  history.replaceState(null, '', path);
  openPage(
    <FreeWorkbench
      lang="en"
      scene={name}
      title="Sandbox"
      layout="page"
      pace="1"
      hosts={['PMX1', 'PMX2', 'zeuge']}
      scenario="pair-qdevice"
      isFree={false}
      canBeOlder
    />,
    { hash },
  );
  await untilText('.term-log', /\S/);
}

/** Opens the terminal with these fields in its link. */
function openLink(fields: string): Promise<void> {
  const name = newName();
  return openAt('/en/terminal/', name, `#?${name}=${fields}`);
}

const untilPower = (power: string) =>
  until(() => expect(find('[data-node=PMX1]')?.dataset.power).toBe(power));

it('each preset of the sandbox keeps its own run', async () => {
  const first = newName();
  await openAt('/en/sandbox/', first);
  await waitAndPress('Cut power: PMX1');
  const poweredOff = await until(() => ({ run: savedFields(first).run }));

  // A cluster stays in memory under its name, so a later visit needs the saved run under a new one.
  const [other, later] = [newName(), newName()];
  for (const name of [other, later]) progressStore.set('runs', workId('/en/sandbox/', name), poweredOff);
  await openAt('/en/terminal/', other);
  await untilPower('on');
  await enter('echo terminal');
  await until(() => expect(savedFields(other)?.run).toContain('echo terminal'));
  expect(progressStore.get('runs', workId('/en/sandbox/', other))).toEqual(poweredOff);

  await openAt('/en/sandbox/', later);
  await untilPower('off');
});

it.each([
  ['the pool planner', <FromAToB key="plan" lang="en" puzzle="parity" />, /raidz1-0.*sdd/s, 6],
  ['the removal check', <RemoveCheck key="removal" lang="en" />, /mirror-0.*mirror-1/s, 4],
  ['the fill level', <FillLevel key="fill" lang="en" />, /sda/, 1],
])('%s links to a terminal with its disks and its pool', async (_, widget, vdevs, disks) => {
  // The DOM of these tests cannot cancel an animation.
  stubProperty(window.happyDOM.settings.device, 'prefersReducedMotion', 'reduce');
  openPage(widget);
  const link = await until(() => {
    for (const more of findAll('.widget-more > button[aria-expanded=false]')) more.click();
    unfold();
    return new URL(named('Try it in the terminal', 'a').getAttribute('href'), location.href);
  });
  const [part, fields] = link.hash.split('=');
  expect(link.pathname + part).toBe('/en/terminal/#terminal?terminal');
  await openLink(fields);
  await untilText('.term-log', 'zpool create');
  await enter('zpool status; echo "disks: $(ls /dev/sd? | wc -l)."');
  await untilText('.term-log', `disks: ${disks}.`);
  expect(textsOf('.term-log').join().split('state: ONLINE').slice(1).join()).toMatch(vdevs);
  expect(textsOf('.scene-notice')).toEqual(['']);
});

it.each(['bench:9.9~1*4000787030016', 'bench:2.4,type:reboot', '%E0%A4%A'])(
  'the invalid link %s shows a notice and starts afresh',
  async (fields) => {
    await openLink(fields);
    await untilText('.scene-notice', /\S/);
    await untilText('.term-log', 'Debian GNU/Linux');
    expect(textsOf('.term-log').join()).not.toContain('reboot');
  },
);
