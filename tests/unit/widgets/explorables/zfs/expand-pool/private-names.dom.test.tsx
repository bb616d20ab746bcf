import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { preparePage } from './tool-page.ts';

const NAMES = 'names:vm%20store!ata-ACME_SN771~ata-ACME%23SN772!0';
const pasted = (names = NAMES) => `#?expansion-game=level:free,${names},disks:2*hdd4,vdevs:mirror.0-1`;

let page: typeof import('@testing-library/preact/pure') | undefined;

preparePage();
beforeEach(() => {
  sessionStorage.clear();
  // The DOM of these tests has no popovers.
  Object.assign(HTMLElement.prototype, { showPopover() {} });
});
afterEach(() => page?.cleanup());

/** Opens the page anew, so that only the address and the tab's storage remain. */
async function load(hash: string) {
  page?.cleanup();
  vi.resetModules();
  history.replaceState(null, '', hash);
  page = await import('@testing-library/preact/pure');
  const { default: Tool } = await import('#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx');
  page.render(<Tool lang="en" level="free" />);
}

const click = (role: string, name: string | RegExp) =>
  page.fireEvent.click(page.within(document.body).getByRole(role, { name, hidden: true }));
const commands = () => document.querySelector('.pool-commands code')?.textContent.replace(/\s+/g, ' ');

async function copyLink(): Promise<string> {
  page.fireEvent.click(document.querySelector('.widget-menu button, .widget-menu summary'));
  await page.act(async () => void click('button', 'Copy link'));
  const copied = await navigator.clipboard.readText();
  return copied.slice(copied.indexOf('#'));
}

const REAL =
  "zpool replace -w 'vm store' ata-ACME_SN771 NEW1 && zpool replace -w 'vm store' 'ata-ACME#SN772' NEW2 && zpool online -e 'vm store' NEW2";

it('keeps the names out of the address, and still has them after a reload', async () => {
  await load(pasted());
  click('button', /^Swap in larger/);
  expect(location.hash).not.toMatch(/store|ACME/);
  await load(location.hash);
  expect(commands()).toBe(REAL);
  sessionStorage.clear();
  await load(location.hash);
  expect(commands()).toContain('zpool replace -w POOL DISK1 NEW1');
  expect(document.body.textContent).toContain('The link does not have the real names');
});

it('copies the names only if the reader asks', async () => {
  await load(pasted());
  click('button', /^Swap in larger/);
  expect(await copyLink()).not.toMatch(/store|ACME|tab:/);
  click('checkbox', /^Keep real names/);
  const link = await copyLink();
  expect(location.hash).not.toMatch(/store|ACME/);
  sessionStorage.clear();
  await load(link);
  expect(commands()).toBe(REAL);
});

it('gives no commands for a boot pool that another page has passed on', async () => {
  await load('#?pool=zfs:2.4,disks:2*hdd4,vdevs:mirror.0-1,ashift:12,used:40,boot:yes');
  click('button', /^Swap in larger/);
  expect(document.querySelectorAll('.boot-warning')).toHaveLength(1);
  expect(commands()).toBeUndefined();
});

it('gives no commands for a boot pool whose names were replaced', async () => {
  await load(pasted('names:system!ata-ACME_1-part3~ata-ACME_2-part3!0'));
  click('button', /^Swap in larger/);
  await load(await copyLink());
  expect(document.querySelectorAll('.boot-warning')).toHaveLength(1);
  expect(commands()).toBeUndefined();
});
