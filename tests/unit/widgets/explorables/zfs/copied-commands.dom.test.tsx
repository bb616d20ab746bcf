import { act, fireEvent, render } from '@testing-library/preact/pure';
import { expect, it } from 'vitest';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { press } from '../../../support/dom.ts';
import { statusText, TWO_MIRRORS } from '../../../support/pool-outputs.ts';
import { paste } from './expand-pool/pasting.tsx';
import { commands, preparePage, screen, textsOf } from './expand-pool/tool-page.ts';

preparePage();

const RAIDZ = statusText(['raidz1-0', '  sda', '  sdb', '  sdc']);
const copyButton = () => screen().queryByRole('button', { name: /^Copy( the command)?$/, hidden: true });

async function copied(): Promise<string> {
  await act(async () => void fireEvent.click(copyButton()));
  return navigator.clipboard.readText();
}

it.each([RAIDZ, statusText(TWO_MIRRORS)])('copies what the box shows for every choice: %#', async (text) => {
  await paste(text);
  const shown: string[] = [];
  for (const choice of document.querySelectorAll('.pool-way, .pool-wishes button')) {
    fireEvent.click(choice);
    if (!copyButton()) continue;
    shown.push(document.querySelector('.pool-commands code').textContent);
    expect(await copied()).toBe(shown.at(-1));
  }
  expect(shown.length).toBeGreaterThan(2);
});

it('shows that a feature is enabled for good, unless the pool has it', async () => {
  await paste(RAIDZ);
  press(/^Add one disk/);
  expect(commands()).toBe('zpool set feature@raidz_expansion=enabled vm && zpool attach -w vm raidz1-0 NEW1');
  expect(textsOf('.pool-next .widget-note').join()).toMatch(/raidz_expansion.* cannot undo/);
  await paste(`${RAIDZ}vm  feature@raidz_expansion  enabled  local\n`);
  press(/^Add one disk/);
  expect(commands()).toBe('zpool attach -w vm raidz1-0 NEW1');
  expect(textsOf('.pool-next .widget-note').join()).not.toContain('raidz_expansion');
});

it('copies the calculator’s command as typed, and nothing in place of a refused one', async () => {
  adoptParts('');
  render(<CapacityCalculator lang="en" />);
  const type = (value: string) =>
    fireEvent.input(document.querySelector('.vb-line-input'), { target: { value } });
  const own = 'zpool create -O compression=zstd vm mirror /dev/nvme0n1 /dev/nvme1n1';
  type(own);
  expect(await copied()).toBe(own);
  type('zpool create vm mirror sda sda');
  expect(copyButton()).toBeNull();
});
