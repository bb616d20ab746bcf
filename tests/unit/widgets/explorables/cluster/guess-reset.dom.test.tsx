import { expect, it, vi } from 'vitest';
import QuorumExplorer from '#widgets/explorables/cluster/quorum/QuorumExplorer.tsx';
import { press } from '../../../support/dom.ts';
import { button, expectShown, open } from '../widget-page.ts';
import { preparePage } from '../zfs/expand-pool/tool-page.ts';

preparePage();

it('a guess that asks for a reset offers it in one click', async () => {
  open(<QuorumExplorer lang="en" preset="majority" />);
  press('Cut link: PMX1 – PMX2');
  expectShown('Your settings no longer match the question.');
  document.querySelector<HTMLElement>('.widget-guess .button-link').click();
  await vi.waitFor(() => expect(document.activeElement).toBe(button('Both sides')));
  expectShown('Guess first');
});
