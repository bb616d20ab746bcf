/** Opens the pool tool, and pastes a pool into it. */
import { cleanup, fireEvent, render } from '@testing-library/preact/pure';
import ExpansionGame from '#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { press } from '../../../../support/dom.ts';
import { screen } from './tool-page.ts';

export function open(hash: string) {
  cleanup();
  adoptParts(hash);
  render(<ExpansionGame lang="en" level="free" />);
}

export async function openPasteField() {
  press('Paste your zpool status');
  return await screen().findByLabelText<HTMLTextAreaElement>('Output of zpool status');
}

export async function enterText(value: string) {
  open('');
  fireEvent.input(await openPasteField(), { target: { value } });
}

/** Answers each question for a disk size with 2 TB. */
export async function paste(value: string) {
  await enterText(value);
  for (const size of screen().queryAllByLabelText(/disk size/))
    fireEvent.change(size, { target: { value: '2000000000000' } });
  press('Use this pool');
}
