/** A result about pasted output is never presented as that of a text that was changed since. */
import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { afterEach, expect, it, vi } from 'vitest';
import LabCheck from '#widgets/activities/lab-check/LabCheck.tsx';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import MyCluster from '#widgets/activities/my-cluster/MyCluster.tsx';
import { chooseFiles } from '../../support/choose-files.ts';
import { press } from '../../support/dom.ts';

const job = vi.hoisted(() => ({ phase: 'idle', parts: [], run() {}, cancel() {}, clear() {} }));
vi.mock('#widgets/ui/job/useJob.ts', () => ({ useJob: () => job }));

const page = () => within(document.body);
const type = (value: string) => fireEvent.input(document.querySelector('#mc-paste'), { target: { value } });
const notice = () => page().queryByText(/This text has not been checked yet/);

afterEach(() => {
  cleanup();
  job.parts = [];
});

it('shows the report of My cluster only under its own text', () => {
  const report = () => page().queryByRole('heading', { name: /^Report for/ })?.textContent;
  render(<MyCluster lang="en" />);
  press('Load example');
  expect(report()).toContain('office');
  type(`${EXAMPLE}x`);
  expect([report(), notice()?.textContent]).toEqual([undefined, expect.stringContaining('“Analyse”')]);
  type(EXAMPLE);
  expect([report(), notice()]).toEqual([expect.stringContaining('office'), null]);
  type(EXAMPLE.replaceAll('office', 'depot'));
  press('Analyse');
  expect([report(), notice()]).toEqual([expect.stringContaining('depot'), null]);
});

it('drops a refusal with the text that caused it', () => {
  render(<MyCluster lang="en" />);
  type('hello');
  press('Analyse');
  expect(page().getByRole('alert').textContent).not.toBe('');
  type(EXAMPLE);
  expect(page().getByRole('alert').textContent).toBe('');
});

it('takes back the summary of a lab check when the text changes', () => {
  job.parts = [{ kind: 'judged', tasks: [] }];
  render(<LabCheck lang="en" exercise={{ id: 'build' }} tasks={[]} paths={{}} />);
  const summary = () => document.querySelector('.lc-summary').textContent;
  expect(summary()).toContain('The output shows none of the goals');
  type('other output');
  expect([summary(), notice()?.textContent]).toEqual(['', expect.stringContaining('“Check my build”')]);
});

it('keeps the text if one of several files is not valid text, and says that none was added', async () => {
  render(<MyCluster lang="en" />);
  type('typed');
  const files = { 'good.txt': EXAMPLE, 'notes.txt': Buffer.from('Büro', 'latin1') };
  chooseFiles(document.querySelector('[type=file]'), files);
  await vi.waitFor(() => page().getByText(/notes\.txt .* save it as UTF-8\. None of the files was added/));
  expect(document.querySelector('#mc-paste').value).toBe('typed');
});
